import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { usualRules } from '#shared/drawers/shift'
import { auditKeyspace } from '../../audit/audit-keyspace'
import { checkFigures } from '../../book-keeper'
import { put, remove } from '../../cluster/txn'
import { settlementKey } from '../../keyspace'
import { drawersWhen, sellFor, settlementAt, startDrawerHouse } from '../../testing/drawer-house'
import { startFakePrinter } from '../../testing/fake-printer'
import { quietLog } from '../../testing/log'
import { settingsFor } from '../../testing/printing-till'

const changed = { code: 'EDITED_MEANWHILE' }

it('settles an event once, pays out of the safe, and puts what comes later on supplements', async () => {
  await using house = await startDrawerHouse()
  const [{ manager: one }, { manager: other, cashier }] = [await house.start(), await house.start()]
  const closed = async () => (await one.reports.settlements({})).settlements
  const { orderId, lines } = await sellFor(one, 'card', 3)
  const terms = { costsMinor: 5_00, costsFor: 'Piano' }
  const stale = await settlementAt(one, 3, terms)
  await sellFor(one, 'card')

  const [wish, rival] = await Promise.all([settlementAt(one, 4, terms), settlementAt(other, 4, terms)])
  await expect(one.reports.settle(stale)).rejects.toMatchObject(changed)
  const miscounted = { ...wish, seen: { ...wish.seen, dueMinor: 99_00 } }
  await expect(one.reports.settle(miscounted)).rejects.toMatchObject(changed)
  await expect(cashier.reports.settle(wish)).rejects.toMatchObject({ code: 'FORBIDDEN' })
  const raced = await Promise.allSettled([one.reports.settle(wish), other.reports.settle(rival)])
  expect(raced.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  await one.reports.settle(raced[0].status === 'fulfilled' ? wish : rival)
  const [first] = await closed()
  expect(first).toMatchObject({ number: 1, netMinor: 60_00, shareMinor: 20_00, dueMinor: 15_00, movement: 1 })

  const places = lines.slice(0, 1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  const refund = { orderId, places, amountMinor: 15_00, to: { method: 'card' as const } }
  await one.orders.refund({ operationId: newId(), ...refund })
  await using printer = await startFakePrinter()
  await one.paper.setPrinter({ operationId: newId(), printer: settingsFor(printer.port) })
  await one.reports.settle(await settlementAt(one, 3, { shareBasisPoints: 100_00 }))
  await printer.printed(1)
  expect(printer.sheets[0]?.lines.join('\n')).toMatch(/Cash movement.*No\. 2.*€5\.00.*#1\.1/s)
  await sellFor(one, 'card', 2)
  const seen = { ...usualRules, isRequired: true }
  await one.drawers.setRules({ seen, wanted: { ...seen, witnessFromMinor: 10_00 } })
  await drawersWhen(one, ({ rules }) => rules.witnessFromMinor)
  const last = await settlementAt(one, 5)
  await expect(one.reports.settle(last)).rejects.toMatchObject({ code: 'WITNESS_NEEDED' })
  await one.reports.settle({ ...last, paidBy: 'transfer' })
  await expect(one.reports.settle(await settlementAt(one, 5))).rejects.toMatchObject(changed)

  expect((await closed())[0]).toEqual(first)
  expect((await closed()).slice(1)).toMatchObject([
    { number: 1, supplement: 1, lines: [{ tickets: -1, net: -15_00 }], dueMinor: -5_00, movement: 2 },
    { number: 1, supplement: 2, lines: [{ tickets: 2, net: 30_00 }], dueMinor: 10_00, paidBy: 'transfer' },
  ])
  expect((await one.drawers.days({ from: house.day(), until: house.day() })).movements).toMatchObject([
    { kind: 'promoter', amountMinor: 15_00, from: { drawer: 0 }, reason: '#1' },
    { kind: 'promoter', amountMinor: 5_00, to: { drawer: 0 }, reason: '#1.1' },
  ])

  const filter = { from: house.day(), until: house.day() }
  const booked = async () => (await one.reports.read([{ names: ['bookings'], filter }]))[0]?.reports[0]?.rows
  await expect
    .poll(async () => (await booked())?.filter(row => row[5] === '#1.2').map(row => [row[1], row[3]]), {
      timeout: 20_000,
    })
    .toEqual([
      ['bank', -10_00],
      ['promoters', 10_00],
    ])
  expect((await checkFigures(house.keys, quietLog)).differences).toEqual([])

  const key = settlementKey({ number: 1, supplement: 1 })
  const stored = (await house.keys.get(key))?.value ?? ''
  const brokenBy = async (op: ReturnType<typeof put | typeof remove>) => {
    await house.keys.txn({ compare: [], success: [op] })
    return (await auditKeyspace(house.keys)).violations.map(({ rule }) => rule).sort()
  }
  expect(await brokenBy(put(key, stored.replace('"dueMinor":-', '"dueMinor":')))).toEqual([
    'settlement-seal',
    'settlement-sums',
    'settlement-sums',
  ])
  expect(await brokenBy(remove(key))).toEqual(['settlement-order', 'settlement-seal'])
  expect(await brokenBy(put(key, stored))).toEqual([])
})
