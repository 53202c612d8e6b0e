import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { lossesAt } from '#shared/cancelling/called-off'
import { amountOf } from '#shared/drawers/figures'
import type { Order, PaymentMethod } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { checkFigures } from '../../checks/report-check'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { quietLog } from '../../tools/testing/log'
import { cash, newSale } from '../../tools/testing/terminal'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { readOrder } from '../orders'
import { placeOf } from '../selling'
import { readEvent } from './parts'

const dates = ['friday', 'saturday', 'sunday']
const [guests, ticketsEach] = [12, 4]
const { areaId, ticketType, priceMinor } = hallTicket
const cashier = { username: 'cleo', name: 'Cleo', approvedBy: undefined }
const venue = venueForEachTest()
const below = (n: number) => Math.floor(Math.random() * n)

it('refunds each customer what they paid by each method, however often their dates are cancelled', async () => {
  for (const eventId of dates) await openHall(venue.keys, { eventId, rows: guests, blocks: [ticketsEach] })
  const till = await venue.start('T01', { version: '0.11.0' })
  const { selling, cancelling, seller } = till
  const stored = (orderId: string) => readOrder(venue.keys, orderId)

  async function buy(guest: number) {
    const sale = newSale()
    const wanted = Array.from({ length: ticketsEach }, (_, n) => ({
      pick: 'slot' as const,
      eventId: 'friday',
      areaId,
      slot: guest * ticketsEach + n,
      ticketType,
      priceType: 'adult',
    }))
    await selling.hold(seller, { ...sale, wanted })
    const cashMinor = 1 + below(ticketsEach * priceMinor - 1)
    const card = { method: 'card' as const, amountMinor: ticketsEach * priceMinor - cashMinor }
    const payments = below(2) ? [...cash(cashMinor), card] : [card, ...cash(cashMinor)]
    await selling.commit(seller, { ...sale, payments })
    return { paid: { cash: cashMinor, card: card.amountMinor }, orderIds: [sale.orderId] }
  }

  /** The customer chooses another date or a refund, or does nothing yet. */
  async function choose(orderIds: string[], order: Order, eventId: string) {
    const { orderId } = order
    const lostIn = lossesAt(order, await readEvent(till, eventId)).at(-1)?.operationId
    const toEventId = dates[dates.indexOf(eventId) + 1]
    const isDue = order.refunds.some(refund => refund.operationId === lostIn && refund.status === 'due')
    const choice = below(4)
    if (!lostIn || !isDue || choice === 0) return
    if (choice === 1 || !toEventId) await selling.paidBack(cashier, { orderId, operationId: newId() })
    else
      orderIds.push(
        (await cancelling.rebook(cashier, { orderId, eventId, toEventId, lostIn, code: newId() })).orderId,
      )
  }

  const all = []
  for (let guest = 0; guest < guests; guest++) all.push(await buy(guest))
  for (const eventId of dates) {
    const { start: seenStart } = await readEvent(till, eventId)
    const start = new Date(Date.parse(seenStart) + 86_400_000).toISOString()
    await cancelling.postpone(seller, { eventId, seenStart, start })
    for (const { orderIds } of all)
      for (const orderId of [...orderIds, ...orderIds]) {
        const places = keptLines(await stored(orderId)).filter(
          line => line.eventId === eventId && below(3) === 0,
        )
        if (places.length === 0) continue
        const step = { orderId, operationId: newId(), places: places.map(placeOf) }
        if (below(3) === 0) await selling.refund(seller, { ...step, amountMinor: places.length * priceMinor })
        else await choose(orderIds, await cancelling.giveUp(cashier, { ...step, eventId }), eventId)
      }
    await till.events.cancel(seller, { eventId })
    await expect.poll(async () => (await readEvent(till, eventId)).cancellation?.done).toBe(true)
    await till.caughtUp()
    for (const { orderIds } of all)
      for (const orderId of [...orderIds]) await choose(orderIds, await stored(orderId), eventId)
  }

  for (const { paid, orderIds } of all) {
    const refunds = (await Promise.all(orderIds.map(stored))).flatMap(order => order.refunds)
    const back = (method: PaymentMethod) => amountOf(refunds.filter(refund => refund.method === method))
    expect({ cash: back('cash'), card: back('card') }).toEqual(paid)
  }
  expect(await checkFigures(venue.keys, quietLog)).toMatchObject({ differences: [] })
})
