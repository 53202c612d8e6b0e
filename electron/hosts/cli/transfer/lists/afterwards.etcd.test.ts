import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { floorId, type ImportEntry } from '#shared/imports/entries'
import { bringInParts } from '#shared/imports/in-parts'
import { auditKeyspace } from '../../../../checks/audit/audit-keyspace'
import { checkFigures } from '../../../../checks/report-check'
import { allUnder } from '../../../../cluster/etcd/all-under'
import { keyspace } from '../../../../data/keyspace'
import { createReplica } from '../../../../data/replica'
import { systemClock } from '../../../../platform/clock'
import { createImports } from '../../../../services/imports/lists/service'
import type { AuditLog } from '../../../../terminal/audit-log'
import { answerOf } from '../../../../tools/testing/cli'
import { stepOn } from '../../../../tools/testing/goods-venue'
import { startImporting } from '../../../../tools/testing/importing'
import { quietLog } from '../../../../tools/testing/log'
import { openDates } from '../../../../tools/testing/season-venue'
import { commandActor, commandAuditLog } from '../../trail'

const start = () => startImporting(answerOf, keys => openDates(keys, ['play', 'gala']))

const past = {
  name: 'Old Gig',
  production: 'old gig',
  start: '2020-02-01T19:30:00.000Z',
  currency: 'EUR',
  capacity: 2,
  isOnSale: false,
}
const entries = ['play', 'gala', past].flatMap((performance, n) =>
  [0, 1].map(
    (slot): ImportEntry<'tickets'> => ({
      order: {
        key: `K${slot}${n}`,
        buyer: { name: `Guest ${slot}`, email: `guest${slot}@example.org` },
      },
      performance,
      state: 'paid',
      currency: 'EUR',
      season: slot > 0 ? 'Fridays' : undefined,
      tickets: [
        { areaId: performance === past ? floorId : 'stalls', slot, code: `${n}${slot}`, priceMinor: 20_00 },
      ],
    }),
  ),
)

it('leaves consistent data after a power cut at any point, and creates no duplicates on re-import', async () => {
  const venue = await start()
  await using _ = { [Symbol.asyncDispose]: venue.close }
  const { keys: connection, staff } = venue.foyer
  await staff.imports.bring({
    importId: newId(),
    fileName: 'a.csv',
    isTrial: false,
    isLast: true,
    part: { kind: 'customers', entries: [{ name: 'Guest 0', email: 'guest0@example.org' }] },
  })
  /** Simulates a new process that dies after its first transaction. @returns true if the process had nothing to send */
  async function isDone() {
    const replica = createReplica({ connection, log: quietLog, now: systemClock.now })
    await replica.ready
    const whole = commandAuditLog(connection)
    const cut = new Error('The power is cut')
    const auditLog: AuditLog = {
      ...whole,
      administer: change => whole.administer(change).then(() => Promise.reject(cut)),
    }
    const imports = createImports({ connection, replica, auditLog, clock: systemClock })
    const bring = { fileName: 'b.csv', isTrial: false, goesOn: () => true }
    return bringInParts(
      { kind: 'tickets', entries },
      { ...bring, bring: part => imports.bring(commandActor(), part) },
    )
      .then(
        () => true,
        (error: unknown) => (error === cut ? false : Promise.reject(error)),
      )
      .finally(() => replica.close())
  }
  let cuts = 0
  for (; !(await isDone()); cuts++) expect((await auditKeyspace(connection)).violations).toEqual([])
  expect(cuts).toBeGreaterThan(1)
  const count = async (prefix: string) => (await allUnder(connection, prefix)).length
  const kinds = [keyspace.order, keyspace.claim, keyspace.package, keyspace.email]
  expect(await Promise.all(kinds.map(kind => count(kind.prefix())))).toEqual([6, 6, 1, 2])
}, 60_000)

it('tracks an imported order through a merge and a postponement, even when the file is re-imported', async () => {
  const venue = await start()
  await using _ = { [Symbol.asyncDispose]: venue.close }
  const { staff, keys } = venue.foyer
  const file = ['Order,Barcode,Event ID,Seat,Price,Name,Email', 'K1,71,play,1/1,28,Ida Varga,ida@example.org']
  await venue.imported('a.csv', file)
  async function orderWith(text: string) {
    const { rows } = await staff.orders.find({ of: { by: 'text', text } })
    return staff.orders.get({ orderId: rows[0]?.orderId ?? '' })
  }
  const order = await orderWith('71')
  await staff.customers.create({ username: 'ida', name: 'Ida Lindqvist' })
  await staff.customerRecords.merge({ username: order.buyer ?? '', into: 'ida' })
  expect((await orderWith('Lindqvist')).orderId).toBe(order.orderId)

  const eventId = 'play'
  const seenStart = order.lines[0]?.eventStart ?? ''
  const later = new Date(Date.parse(seenStart) + 9 * 86_400_000).toISOString()
  await staff.cancelling.postpone({ eventId, seenStart, start: later })
  expect(await venue.imported('a.csv', file)).toMatchObject({ written: 0, ok: true })
  await staff.cancelling.giveUp({
    ...stepOn(order),
    eventId,
    places: [{ eventId, areaId: 'stalls', slot: 0 }],
  })
  expect((await orderWith('71')).refunds).toMatchObject([{ status: 'due', amountMinor: 28_00 }])
  expect((await checkFigures(keys, quietLog)).differences).toEqual([])
})

it('does not overwrite a customer’s details with a partial address or an old order, and undoes imports in any order', async () => {
  const venue = await start()
  await using _ = { [Symbol.asyncDispose]: venue.close }
  const bob = async () =>
    (await venue.foyer.staff.imports.all({ kind: 'customers' })).entries.find(
      entry => 'oldId' in entry && entry.oldId === '7',
    )
  await venue.imported('a.csv', [
    'Customer no,Name,Street,Town,Email',
    '7,Bob Neill,1 High St,Ludlow,bob@example.org',
  ])
  await venue.imported('t.csv', [
    'Order,Event ID,Seat,Customer no,Name,Email',
    'K1,play,1/1,7,B Neill,old@example.org',
  ])
  await venue.imported('b.csv', ['Customer no,Name,Town,Phone', '7,Bob Neill,Hereford,01584 000000'])
  expect(await bob()).toMatchObject({
    name: 'Bob Neill',
    email: 'bob@example.org',
    address: '1 High St\nLudlow',
  })
  expect(await venue.takenBack('a.csv')).toMatchObject({
    undone: 0,
    stay: [{ name: 'Bob Neill', why: 'later-import' }],
  })
  for (const name of ['b.csv', 't.csv']) await venue.takenBack(name)
  expect([(await venue.takenBack('a.csv')).undone, await bob()]).toEqual([1, undefined])
})

it('applies a later file that changes the buyer, uses up a voucher or expires a gift card', async () => {
  const venue = await start()
  await using _ = { [Symbol.asyncDispose]: venue.close }
  const { orders, codes } = venue.foyer.staff
  const both = async (headings: string, ...rows: string[]) => {
    for (const row of rows)
      expect(await venue.imported('a.csv', [headings, row]), row).toMatchObject({ written: 1 })
  }
  await both('Order,Event ID,Seat,Name', 'K1,play,1/1,Priya Nair', 'K1,play,1/1,Owen Price')
  expect((await orders.find({ of: { by: 'text', text: 'K1' } })).rows).toMatchObject([
    { buyer: { name: 'Owen Price' } },
  ])
  await both('Promo code,Discount,Max uses,Times used', 'FIVER,5%,20,18', 'FIVER,5%,20,20')
  await both('Gift card,Balance,Expiry', 'GV1,10,2099-01-01', 'GV1,10,2020-01-01')
  expect((await codes.gift({ code: 'GV1' })).until).toMatch(/^2020/)
})
