import { z } from 'zod'
import { create } from 'zustand'
import { refundMethod, tender } from '#shared/contract/tender'
import { id } from '#shared/domain/ids'
import { amountMinor, currency } from '#shared/domain/money'
import { type Order, paymentMethod, place, type TicketLine } from '#shared/domain/order'
import { isSamePlace, keptLines } from '#shared/domain/order-rules'
import { hasValidTickets } from '#shared/domain/order-states'
import { recalled, type TillMemory } from '../till-store'

/** Epoch milliseconds. */
const epochMs = z.number()

/** How the difference of an exchange is settled: what is paid, or where it goes back to. */
const settlement = z.object({ payments: z.array(tender), to: refundMethod })
export type Settlement = z.infer<typeof settlement>

/**
 * Where an exchange stands. `waiting`: for the counter to be free of the customer before. `card`: the device is asked
 * for what is due, or has charged it. While it is `sending` nobody knows whether it was done.
 */
const stands = z.discriminatedUnion('is', [
  z.object({ is: z.literal('waiting') }),
  z.object({ is: z.literal('choosing') }),
  z.object({ is: z.literal('card'), settlement, charged: z.boolean() }),
  z.object({ is: z.literal('sending'), settlement, sentAt: epochMs }),
])
export type ExchangeStands = z.infer<typeof stands>

const kept = z.object({
  orderId: id,
  number: z.string(),
  /** Drawn when it begins, and kept through every try of it. */
  operationId: id,
  /** The tickets that come back. */
  places: z.array(place),
  /** The payment in the order under which a card was asked for it. */
  cardPaymentId: id.optional(),
  stands,
})

/** Tickets of one order that are being exchanged at this page's counter, and the order as it stands, live. */
export interface Exchange extends z.infer<typeof kept> {
  /** Undefined after a reload, until it is read. */
  order: Order | undefined
}

/** What an exchange that was made leaves to be done with the money. */
const exchanged = z.object({
  orderId: id,
  number: z.string(),
  tickets: z.number(),
  currency,
  differenceMinor: z.number(),
  changeMinor: amountMinor,
  /** How the difference goes back, where it does. */
  back: paymentMethod.optional(),
  /** Its answer had been lost, and it was found out later that it was made. */
  checked: z.boolean(),
})
export type Exchanged = z.infer<typeof exchanged>

export interface ExchangeState {
  exchange: Exchange | undefined
  /** The one before, until the next sale. */
  done: Exchanged | undefined
  /** Somebody else changed the order so that nothing was left to exchange. */
  overtaken: { number: string } | undefined
}

const remembered = z.object({ exchange: kept.optional(), done: exchanged.optional() })
const storageName = 'ticketcd.exchange'

/** The exchange of a till: begun on an order's page, carried out at the counter, and kept through a reload. */
export function createExchangeStore(memory: TillMemory) {
  const { exchange, done } = recalled(memory, storageName, remembered) ?? {}
  const store = create<ExchangeState>(() => ({
    exchange: exchange && { ...exchange, order: undefined },
    done,
    overtaken: undefined,
  }))
  store.subscribe(now =>
    memory.setItem(
      storageName,
      JSON.stringify({ exchange: now.exchange && { ...now.exchange, order: undefined }, done: now.done }),
    ),
  )
  return store
}

/** The exchange that the counter is working on; one that waits for the customer before is not. */
export function exchangeInForce({ exchange }: ExchangeState): Exchange | undefined {
  return exchange?.stands.is === 'waiting' ? undefined : exchange
}

/** Whether another exchange may take its place: no money of it is on its way. */
export function mayLeave({ stands: { is } }: Exchange): boolean {
  return is === 'waiting' || is === 'choosing'
}

/** The tickets that come back, as the order has them. */
export function givenLines({ order, places }: Pick<Exchange, 'order' | 'places'>): TicketLine[] {
  return order ? keptLines(order).filter(line => places.some(own => isSamePlace(own, line))) : []
}

/** What the order is now. Tickets that it has no more, by somebody else's hand, are not exchanged either. */
export function withOrder(state: ExchangeState, order: Order): Partial<ExchangeState> {
  const { exchange } = state
  if (exchange?.orderId !== order.orderId) return {}
  // While it is sent or checked, they may be gone by its own doing.
  if (!mayLeave(exchange)) return { exchange: { ...exchange, order } }
  const left = hasValidTickets(order) ? givenLines({ ...exchange, order }) : []
  if (left.length === 0) return { exchange: undefined, overtaken: { number: order.number } }
  const places = exchange.places.filter(own => left.some(line => isSamePlace(line, own)))
  return { exchange: { ...exchange, order, places } }
}
