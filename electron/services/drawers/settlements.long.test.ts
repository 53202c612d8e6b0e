import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { usualRules } from '#shared/drawers/shift'
import { statementIn, statementQuestion } from '#shared/drawers/statement'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { checkFigures } from '../../checks/report-check'
import { put, remove } from '../../cluster/etcd/txn'
import { settlementKey } from '../../data/keyspace'
import {
  drawersWhen,
  openShift,
  sellFor,
  settlementAt,
  startDrawerVenue,
} from '../../tools/testing/drawer-venue'
import { startFakePrinter } from '../../tools/testing/fake-printer'
import { quietLog } from '../../tools/testing/log'
import { enrolOlderTill } from '../../tools/testing/older-till'
import { settingsFor } from '../../tools/testing/printing-till'
import { standing } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { readOrders } from '../orders'

const changed = { code: 'EDITED_MEANWHILE' }

it('settles an event once, pays out of the safe, and puts later activity on supplementary settlements', async () => {
  await using venue = await startDrawerVenue()
  const [{ manager: one }, { manager: other, cashier }] = [await venue.start(), await venue.start()]
  const closed = async () => (await one.reports.settlements({})).settlements
  const { orderId, lines } = await sellFor(one, 'card', 3)
  const terms = { costs: [{ what: 'Piano', amountMinor: 5_00 }] }
  const stale = await settlementAt(one, 3, terms)
  await sellFor(one, 'card')

  const [request, rival] = await Promise.all([settlementAt(one, 4, terms), settlementAt(other, 4, terms)])
  await expect(one.reports.settle(stale)).rejects.toMatchObject(changed)
  const miscounted = { ...request, seen: { ...request.seen, dueMinor: 99_00 } }
  await expect(one.reports.settle(miscounted)).rejects.toMatchObject(changed)
  await expect(cashier.reports.settle(request)).rejects.toMatchObject({ code: 'FORBIDDEN' })
  const raced = await Promise.allSettled([one.reports.settle(request), other.reports.settle(rival)])
  expect(raced.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  await one.reports.settle(raced[0].status === 'fulfilled' ? request : rival)
  const [first] = await closed()
  expect(first).toMatchObject({
    v: 1,
    number: 1,
    netMinor: 60_00,
    shareMinor: 20_00,
    dueMinor: 15_00,
    movement: 1,
  })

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
  expect((await one.drawers.days({ from: venue.day(), until: venue.day() })).movements).toMatchObject([
    { kind: 'promoter', amountMinor: 15_00, from: { drawer: 0 }, reason: '#1' },
    { kind: 'promoter', amountMinor: 5_00, to: { drawer: 0 }, reason: '#1.1' },
  ])

  const filter = { from: venue.day(), until: venue.day() }
  const booked = async () => (await one.reports.read([{ names: ['bookings'], filter }]))[0]?.reports[0]?.rows
  await expect
    .poll(async () => (await booked())?.filter(row => row[5] === '#1.2').map(row => [row[1], row[3]]), {
      timeout: 20_000,
    })
    .toEqual([
      ['bank', -10_00],
      ['promoters', 10_00],
    ])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])

  const key = settlementKey({ number: 1, supplement: 1 })
  const stored = (await venue.keys.get(key))?.value ?? ''
  const brokenBy = async (op: ReturnType<typeof put | typeof remove>) => {
    await venue.keys.txn({ compare: [], success: [op] })
    return (await auditKeyspace(venue.keys)).violations.map(({ rule }) => rule).sort()
  }
  expect(await brokenBy(put(key, stored.replace('"dueMinor":-', '"dueMinor":')))).toEqual([
    'settlement-seal',
    'settlement-sums',
    'settlement-sums',
  ])
  expect(await brokenBy(remove(key))).toEqual(['settlement-order', 'settlement-seal', 'settlement-sums'])
  expect(await brokenBy(put(key, stored))).toEqual([])
})

it('stores sales by price, holds and each term, once no older till could misread them', async () => {
  await using venue = await startDrawerVenue({ isRaised: false })
  const { manager } = await venue.start()
  const olderTill = await enrolOlderTill(venue.keys)
  const { eventId, floor } = smallVenue
  await manager.promoters.setQuota({
    operationId: newId(),
    eventId,
    ticketType: floor.ticketType,
    places: 2,
  })
  await openShift(manager, 1, 0)
  await sellFor(manager, 'card', 2)
  const orderId = newId()
  await manager.selling.sellAtOnce({
    orderId,
    wanted: standing(2),
    expectedMinor: 30_00,
    payments: [
      { method: 'cash', amountMinor: 20_00, tenderedMinor: 20_00 },
      { method: 'card', amountMinor: 10_00 },
    ],
  })
  const costs = [{ what: '=SUM(A1)', amountMinor: 70_00 }]
  const terms = { guaranteeMinor: 20_00, commissionBasisPoints: 2_50, royaltyBasisPoints: 10_00, costs }
  const request = await settlementAt(manager, 4, { ...terms, shareBasisPoints: 50_00 })
  await expect(manager.reports.settle(request)).rejects.toMatchObject({ code: 'HOUSE_NOT_RAISED' })
  await venue.keys.txn({ compare: [], success: [remove(olderTill)] })
  await expect.poll(() => manager.reports.settle(request), { timeout: 20_000 }).toEqual({})

  const { settlements, letterhead } = await manager.reports.settlements({})
  const sales = {
    prices: [{ each: 15_00, sold: 4, comps: 0, takings: 60_00 }],
    holds: [{ heldFor: 'other sellers', places: 2 }],
  }
  expect(settlements).toMatchObject([
    { ...terms, sales, letterhead, cardMinor: 40_00, shareMinor: 26_50, dueMinor: -43_50 },
  ])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])

  const many = [eventId, ...Array.from({ length: 399 }, newId)]
  const pages = await manager.reports.read([
    statementQuestion(many, 'EUR'),
    statementQuestion(many, 'CHF'),
    statementQuestion(many.slice(1), 'EUR'),
  ])
  const nothing = { now: [], cardMinor: 0, sales: { capacity: 0, prices: [], holds: [] } }
  expect(pages.map(statementIn)).toMatchObject([{ sales }, nothing, nothing])

  const lines = (await readOrders(venue.keys, [orderId])).flatMap(({ order }) => order.lines)
  const places = lines.slice(0, 1).map(({ areaId, slot }) => ({ eventId, areaId, slot }))
  await manager.orders.refund({
    operationId: newId(),
    orderId,
    places,
    amountMinor: 6_00,
    to: { method: 'card', reference: 'slip 7' },
  })
  await expect
    .poll(async () => (await manager.reports.read([statementQuestion(many, 'EUR')])).map(statementIn))
    .toMatchObject([{ cardMinor: 34_00 }])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})
