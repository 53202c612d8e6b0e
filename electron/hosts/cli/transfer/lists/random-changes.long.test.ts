import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { ImportCheckRow } from '#shared/imports/file/outcome'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { seededRandom } from '../../../../services/demo/venue/random'
import { allOrders } from '../../../../services/orders'
import { answerOf } from '../../../../tools/testing/cli'
import { stepOn } from '../../../../tools/testing/goods-venue'
import type { Importing } from '../../../../tools/testing/importing'
import { openOldSystem } from '../../../../tools/testing/old-system'
import { holdSingle } from '../../../../tools/testing/season-venue'
import { cash } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'
import { openSmallVenue } from '../../../../tools/testing/venue'

let venue: Importing
const { agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

/** Goes through the orders twice, randomly refunding, reprinting, exchanging or collecting their tickets. */
async function changeOrders(seed: number) {
  const { pick } = seededRandom('cashier', seed)
  const { staff, keys } = venue.foyer
  let freeSlot = 0
  async function change(order: Order) {
    const { eventId, areaId, slot, priceMinor } = pick(keptLines(order))
    const [step, places] = [stepOn(order), [{ eventId, areaId, slot }]]
    if (order.status === 'reserved') {
      if (keptLines(order).length > 1 && pick([true, false]))
        await staff.orders.splitReservation({ orderId: order.orderId, places, newOrderId: newId() })
      else await staff.orders.collect({ ...step, payments: cash(order.totalMinor) })
      return
    }
    const act = pick(['refund', 'reprint', 'exchange', 'none'])
    if (act === 'refund')
      await staff.orders.refund({ ...step, places, amountMinor: priceMinor, to: { method: 'cash' } })
    if (act === 'reprint') await staff.paper.reprint({ ...step, places })
    if (act !== 'exchange' || eventId === 'next-2') return
    const { basketId } = await holdSingle(staff, 'next-2', freeSlot++)
    await staff.orders.exchange({ ...step, from: places, basketId, payments: cash(30_00 - priceMinor) })
  }
  for (let round = 0; round < 2; round++) {
    const orders: Order[] = []
    for await (const { order } of allOrders(keys))
      if (order.elsewhere && keptLines(order).length > 0) orders.push(order)
    for (const order of orders.sort((a, b) => a.number.localeCompare(b.number))) await change(order)
  }
}

it.each([1, 2, 3, 5, 6, 8])(
  'neither the last file nor the venue’s own export undoes changes made here (seed %i)',
  async seed => {
    await openSmallVenue(venue.foyer.keys)
    const old = openOldSystem(seed)
    const files = [old.nextFile(), old.nextFile()]
    const imported = (n: number, ...flags: string[]) =>
      venue.imported(`${n}.csv`, files[n] ?? [], '--answers', 'later-file=all', ...flags)
    for (const n of files.keys()) await imported(n)
    await changeOrders(seed)

    const again = await imported(1, '--trial')
    const shown = `${files[1]?.join('\n')}\n\n${again.said}`
    expect(again, shown).toMatchObject({ ok: true, wouldWrite: 0 })
    expect(again.said, shown).not.toContain('not in this one')
    for (const { old: listed, new: here, changedHere } of again.proof as ImportCheckRow[])
      expect(here.minor + (changedHere?.minor ?? 0), shown).toBe(listed.minor)

    const path = join(venue.folder, 'own.csv')
    const { written } = await venue.run('export', 'tickets', path)
    const { said } = await venue.run('import', path, '--trial')
    const exported = `${shown}\n\n${await readFile(path, 'utf8')}\n${said}`
    expect(said, exported).toContain(`Here already: ${written}.`)
    expect(said, exported).not.toContain('not in this one')
    await agreesWithReportCheck()
  },
)
