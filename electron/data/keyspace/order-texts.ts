import { hash } from 'node:crypto'
import { oldCodesOf } from '#shared/orders/elsewhere'
import type { Order, Place } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { stateOf } from '#shared/orders/order-states'
import { claimTextsOf } from './claim-texts'
import { oldCode } from './imports'
import { claim, slotPart } from './inventory'
import { noEvent } from './notifications'
import { purchase } from './people'

/** The key of a place's claim. */
export function claimKey({ eventId, areaId, slot }: Place): string {
  return claim.key(eventId, areaId, slotPart(slot))
}

/** The key and text of each claim that belongs to an order in its current state. */
export function claimsOf(order: Order): Map<string, string> {
  const state = stateOf(order).keepsPlacesAs
  if (state === 'none') return new Map()
  const { orderId, terminalId, sellerName } = order
  const text = claimTextsOf({ state, orderId, terminalId, sellerName })
  return new Map(keptLines(order).map(line => [claimKey(line), text(line)]))
}

/** The entries that index an order under its buyer, one for each event. An order without a buyer has none. */
export function purchasesOf(order: Order): Map<string, string> {
  const { buyer, orderId, number, status, startedAt, totalMinor, currency } = order
  if (buyer === undefined) return new Map()
  const purchases = new Map<string, string>()
  for (const eventId of order.isListedWithoutEvent
    ? [noEvent]
    : new Set(order.lines.map(line => line.eventId))) {
    const tickets = new Map<string, { ticketType: string; priceType: string; quantity: number }>()
    for (const line of order.lines) {
      if (line.eventId !== eventId) continue
      const { ticketType, priceType } = line
      const kind = `${ticketType} ${priceType}`
      tickets.set(kind, { ticketType, priceType, quantity: (tickets.get(kind)?.quantity ?? 0) + 1 })
    }
    const givenBack = order.refunds
      .flatMap(refund => refund.lines)
      .filter(line => line.eventId === eventId).length
    const summary = {
      orderId,
      number,
      status,
      at: startedAt,
      totalMinor,
      currency,
      ...(givenBack > 0 && { givenBack }),
    }
    purchases.set(
      purchase.key(buyer, eventId, orderId),
      purchase.encode({ ...summary, tickets: [...tickets.values()] }),
    )
  }
  return purchases
}

/** The key prefix for looking up imported orders by this text. */
export const oldCodePrefix = (text: string): string =>
  oldCode.prefix(hash('sha256', text.toLowerCase(), 'base64url').slice(0, 22))

/** The lookup keys of an imported order. */
export const oldCodeKeys = (order: Order): Set<string> =>
  new Set(oldCodesOf(order).map(text => oldCodePrefix(text) + order.orderId))
