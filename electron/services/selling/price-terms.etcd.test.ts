import { beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TicketLine } from '#shared/orders/order'
import type { PlaceSelection } from '#shared/selling/contract'
import { gridPlan } from '#shared/testing/grid-plan'
import { checkFigures } from '../../checks/report-check'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { eventRow } from '../../data/replica'
import { quietLog } from '../../tools/testing/log'
import { allowOwnHalls, ownEventId as eventId, sellOwnHall } from '../../tools/testing/own-hall'
import { refusedWith } from '../../tools/testing/refused'
import { cash, newSale, type TestTerminal } from '../../tools/testing/terminal'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const venue = venueForEachTest()
let till: TestTerminal

const familyMinor = 50_03
const shares = [12_51, 12_51, 12_51, 12_50]

beforeEach(async () => {
  await allowOwnHalls(venue.keys)
  till = await venue.start()
  const plan = gridPlan({ rows: 2, seats: 12 })
  await sellOwnHall(
    till,
    { ...plan, standing: [{ areaId: 'pit', name: 'Pit', capacity: 200, points: [[0, -1]] }] },
    [
      { priceType: 'family', name: 'Family', priceMinor: familyMinor, party: 4 },
      { priceType: 'group', name: 'Group', priceMinor: 9_00, fromCount: 10 },
    ],
  )
})

const best = (count: number, priceType: string): PlaceSelection => ({
  pick: 'best',
  eventId,
  ticketType: 'seats',
  priceType,
  count,
})
const pit = (count: number, priceType: string) => ({
  pick: 'any' as const,
  eventId,
  ticketType: 'pit',
  priceType,
  count,
})
const pricesOf = ({ lines }: { lines: readonly TicketLine[] }) => lines.map(line => line.priceMinor)
const atOnce = (wanted: PlaceSelection[], expectedMinor: number) =>
  till.selling.sellAtOnce(till.seller, {
    orderId: newId(),
    wanted,
    expectedMinor,
    payments: cash(expectedMinor),
  })

it('sells, reserves and invoices only whole parties, whose tickets add up to the party price', async () => {
  const { selling, seller } = till
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: [best(3, 'family')] })
  const later = '2999-01-01T00:00:00Z'
  const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
  for (const make of [
    () => selling.commit(seller, { ...sale, payments: cash(37_53) }),
    () => selling.beginPayment(seller, { ...sale, payments: [{ method: 'card', amountMinor: 37_53 }] }),
    () => selling.reserve(seller, { ...sale, until: later }),
    () => selling.invoice(seller, { ...sale, to, dueAt: later }),
    () => atOnce([pit(3, 'family')], 37_53),
  ])
    expect(await refusedWith('PRICE_NOT_MET', make())).toEqual({
      name: 'Family',
      rule: 'party',
      needs: 4,
      has: 3,
    })
  await selling.hold(seller, { ...sale, wanted: [best(1, 'family')] })
  const { order } = await selling.commit(seller, { ...sale, payments: cash(familyMinor) })
  expect(order.lines).toMatchObject(shares.map(priceMinor => ({ priceMinor, party: 4 })))
  expect(pricesOf((await atOnce([pit(8, 'family')], 2 * familyMinor)).order)).toEqual([...shares, ...shares])
})

it('keeps the total exact when tickets join a party, leave it, or are held in stages', async () => {
  const { selling, seller } = till
  const sale = newSale()
  const { basketId } = sale
  const { lines } = (await selling.hold(seller, { ...sale, wanted: [best(12, 'adult')] })).stored
  const retype = (places: TicketLine[], priceType: string) =>
    selling.retype({ basketId, places, ticketType: 'seats', priceType })
  await retype(lines, 'family')
  await selling.drop(
    basketId,
    lines.filter((_, n) => n % 4 === 3 || n === 0),
  )
  const after = await retype(lines.slice(4, 7).concat(lines.slice(1, 2)), 'adult')
  expect(pricesOf({ lines: after.stored.lines.filter(line => line.party) })).toEqual(shares)
  const group = newSale()
  for (const wanted of [[pit(2, 'adult'), pit(98, 'family')], [pit(22, 'family')]])
    await selling.hold(seller, { ...group, wanted })
  expect(await selling.quote({ ...group, vouchers: [] })).toMatchObject({
    totalMinor: 40_00 + 30 * familyMinor,
  })
})

it('sells at a group price only from the minimum number of tickets, seated or standing', async () => {
  const nine = atOnce([best(4, 'group'), pit(5, 'group'), pit(1, 'adult')], 101_00)
  expect(await refusedWith('PRICE_NOT_MET', nine)).toEqual({ name: 'Group', rule: 'from', needs: 10, has: 9 })
  await atOnce([best(4, 'group'), pit(6, 'group')], 90_00)
})

it('lists an event’s lowest price as the lowest available to a single person', () => {
  expect(eventRow(till.replica.state.inventories.get(eventId))?.fromMinor).toBe(20_00)
})

it('agrees with the report check on a party with a comp, a voucher, a fee, and one ticket refunded', async () => {
  const { selling, seller } = till
  const { voucher, config } = keyspace
  const fee = { name: 'Fee', perTicketMinor: 1_00, currency: 'EUR' }
  const tenth = { name: 'A tenth', uses: 0, discount: { kind: 'percentage', basisPoints: 1_000 } } as const
  const charges = { holdTtlMs: 60_000, fee, tax: { name: 'VAT', basisPoints: 700 } }
  await venue.keys.txn({
    compare: [],
    success: [
      put(voucher.key('TENTH'), voucher.encode(tenth)),
      put(config.selling.key(), config.selling.encode(charges)),
    ],
  })
  await till.caughtUp()
  const sale = newSale()
  const { lines } = (await selling.hold(seller, { ...sale, wanted: [best(4, 'family')] })).stored
  const comp = {
    operationId: newId(),
    basketId: sale.basketId,
    places: lines.slice(0, 1),
    reason: 'Birthday',
  }
  await selling.reprice(seller, { ...comp, priceMinor: 0 })
  const { order } = await selling.commit(seller, {
    ...sale,
    vouchers: ['TENTH'],
    payments: cash(37_52 - 3_75 + 3_00),
  })
  const refund = {
    orderId: order.orderId,
    operationId: newId(),
    places: lines.slice(3),
    to: { method: 'cash' as const },
  }
  await selling.refund(seller, { ...refund, amountMinor: 11_25 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('refuses an exchange for part of a party price, but lets a member change seats for the same share', async () => {
  const { selling, seller } = till
  async function exchangeOne(sold: PlaceSelection, totalMinor: number) {
    const { order } = await atOnce([sold], totalMinor)
    const basket = newSale()
    await selling.hold(seller, { ...basket, wanted: [best(1, 'family')] })
    const from = order.lines.slice(-1).map(({ areaId, slot }) => ({ eventId, areaId, slot }))
    const step = { orderId: order.orderId, operationId: newId(), basketId: basket.basketId }
    return selling.exchange(seller, { ...step, from, payments: [], to: { method: 'cash' } })
  }
  await refusedWith('PRICE_NOT_MET', exchangeOne(pit(10, 'group'), 90_00))
  expect((await exchangeOne(best(4, 'family'), familyMinor)).totalMinor).toBe(familyMinor)
})
