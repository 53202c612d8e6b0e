import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { capturedMinor, paidPricesMinor, returnedMinor } from '#shared/orders/order-rules'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { hallTicket, openHall } from '../../../tools/testing/hall'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

/*
 * Amounts for discounted, refunded and exchanged tickets, in a venue with a fee of 1.50 per ticket and 23 % tax included
 * in every price. The recital costs 40.00, or 20.00 for a child; `evening` is a second event.
 */

const { eventId, hall } = smallVenue
const evening = 'evening'
const feeMinor = 1_50
const to = { method: 'cash' as const }

const venue = venueForEachTest()
let till: TestTerminal

beforeEach(async () => {
  await openHall(venue.keys, { eventId: evening, rows: 2, blocks: [6] })
  const { selling } = keyspace.config
  const charges = {
    holdTtlMs: 60_000,
    tax: { name: 'VAT 23 %', basisPoints: 2_300 },
    fee: { name: 'Counter fee', perTicketMinor: feeMinor, currency: 'EUR' },
  }
  await venue.keys.txn({ compare: [], success: [put(selling.key(), selling.encode(charges))] })
  till = await venue.start()
})

const takesOff = (code: string, amountMinor: number, eventIds?: string[]) => {
  const discount = { kind: 'amount' as const, amountMinor }
  const voucher = { name: code, discount, uses: 0, ...(eventIds && { eventIds }) }
  return venue.keys.txn({
    compare: [],
    success: [put(keyspace.voucher.key(code), keyspace.voucher.encode(voucher))],
  })
}

const eveningSeat = (slot: number) => ({
  pick: 'slot' as const,
  eventId: evening,
  areaId: hallTicket.areaId,
  slot,
  ticketType: hallTicket.ticketType,
  priceType: 'adult',
})
const child = (...slots: number[]) =>
  seats(...slots).map(want => ({ ...want, priceType: 'child' }) as typeof want)

async function sold(wanted: ReturnType<typeof seats>, vouchers: string[]): Promise<Order> {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted })
  const { totalMinor } = await till.selling.quote({ basketId: sale.basketId, vouchers })
  return (await till.selling.commit(till.seller, { ...sale, vouchers, payments: cash(totalMinor) })).order
}

const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const eveningPlace = (slot: number) => ({ eventId: evening, areaId: hallTicket.areaId, slot })

const refund = (orderId: string, places: ReturnType<typeof place>[], amountMinor: number) =>
  till.selling.refund(till.seller, { orderId, operationId: newId(), places, amountMinor, to })

async function exchange(orderId: string, from: number[], wanted: ReturnType<typeof seats>) {
  const { basketId, ...sale } = newSale()
  await till.selling.hold(till.seller, { ...sale, basketId, wanted })
  const step = { orderId, operationId: newId(), from: from.map(place), basketId, payments: [], to }
  return till.selling.exchange(till.seller, step)
}

describe('a discount, after an exchange', () => {
  it('never exceeds the price of the new tickets, and the fee is still charged', async () => {
    await takesOff('FIFTY', 50_00)
    const { orderId } = await sold(seats(0, 1), ['FIFTY'])
    const order = await exchange(orderId, [0, 1], child(2, 3))
    expect(order).toMatchObject({ discounts: [{ amountMinor: 40_00 }], totalMinor: 2 * feeMinor })
    expect(paidPricesMinor(order)).toEqual([0, 0])
  })

  it('never causes a refund above the amount paid, even if a ticket was refunded earlier', async () => {
    await takesOff('FIFTY', 50_00)
    const { orderId } = await sold(seats(0, 1), ['FIFTY'])
    await refund(orderId, [place(0)], 15_00)
    const order = await exchange(orderId, [1], child(2))
    expect(returnedMinor(order)).toBe(30_00)
    expect(capturedMinor(order) - returnedMinor(order)).toBe(2 * feeMinor)
  })
})

describe('a voucher for one event', () => {
  it('does not discount tickets for another event, however many vouchers are combined', async () => {
    await takesOff('ONE', 30_00, [eventId])
    await takesOff('TWO', 30_00, [eventId])
    const order = await sold([...seats(0), eveningSeat(0)], ['ONE', 'TWO'])
    expect(order).toMatchObject({
      discounts: [{ amountMinor: 30_00 }, { amountMinor: 10_00 }],
      totalMinor: hallTicket.priceMinor + 2 * feeMinor,
    })
  })

  it('refunds the amount paid for each ticket: nothing for the one it covered, the full price for the other', async () => {
    await takesOff('ONE', 40_00, [eventId])
    const { orderId } = await sold([...seats(0), eveningSeat(0)], ['ONE'])
    await expect(refund(orderId, [place(0)], 1)).rejects.toMatchObject({
      code: 'REFUND_TOO_HIGH',
      data: { atMostMinor: 0 },
    })
    await refund(orderId, [eveningPlace(0)], hallTicket.priceMinor)
  })

  it('is applied after any earlier voucher, so two half-price vouchers leave a quarter', async () => {
    const half = { kind: 'percentage' as const, basisPoints: 5_000 }
    for (const code of ['HALF', 'AGAIN'])
      await venue.keys.txn({
        compare: [],
        success: [
          put(keyspace.voucher.key(code), keyspace.voucher.encode({ name: code, discount: half, uses: 0 })),
        ],
      })
    const order = await sold(seats(0), ['HALF', 'AGAIN'])
    expect(order.totalMinor).toBe(hall.adultMinor / 4 + feeMinor)
  })
})
