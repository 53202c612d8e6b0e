import { z } from 'zod'
import { create } from 'zustand'
import { id } from '#shared/base/ids'
import { amountMinor, currency } from '#shared/base/money'
import type { OrderView } from '#shared/orders/find-orders'
import { type Order, paymentMethod, place, type TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { allows } from '#shared/orders/steps'
import { refundMethod, tender } from '#shared/selling/tender'
import { recalled, type TillMemory } from '../till-store'

/** Epoch milliseconds. */
const epochMs = z.number()

/** How an exchange's price difference is paid or refunded. Refunds default to the original payment method. */
const settlement = z.object({ payments: z.array(tender), to: refundMethod.optional() })
export type ExchangeSettlement = z.infer<typeof settlement>

/**
 * The state of an exchange. `waiting`: the counter is still serving the previous customer. `card`: the device is
 * charging the amount due, or has charged it. `sending`: the outcome is not known yet.
 */
const stands = z.discriminatedUnion('is', [
  z.object({ is: z.literal('waiting') }),
  z.object({ is: z.literal('choosing') }),
  z.object({ is: z.literal('card'), settlement, charged: z.boolean() }),
  z.object({ is: z.literal('sending'), settlement, sentAt: epochMs }),
])
export type ExchangeStatus = z.infer<typeof stands>

const inHand = z.object({ amountMinor, currency })

const kept = z.object({
  orderId: id,
  number: z.string(),
  /** Generated when the exchange begins. Retries reuse it, unless a check confirmed that the exchange did not happen. */
  operationId: id,
  /** The order's currency. After a reload, it is needed before the order itself has loaded. */
  currency: currency.optional(),
  /** The tickets being returned. */
  places: z.array(place),
  /** The exchange changes a reservation, so nothing is paid now. If `places` is empty, it only adds tickets. */
  isReserved: z.boolean().optional(),
  /** The id of the order's card payment for this exchange. */
  cardPaymentId: id.optional(),
  /** Cash from a split payment that the cashier is holding and that has not been recorded yet. */
  inHand: inHand.optional(),
  stands,
})

/** The exchange at this page's counter, with the live state of its order. */
export interface ExchangeInProgress extends z.infer<typeof kept> {
  /** Undefined after a reload until the order has loaded. Refunds go to this order's payments. */
  order: Order | undefined
  used?: OrderView['used']
}

/** A completed exchange, with the change or refund to hand out. */
const exchanged = z.object({
  orderId: id,
  number: z.string(),
  tickets: z.number(),
  currency,
  differenceMinor: z.number(),
  changeMinor: amountMinor,
  back: z.array(z.object({ method: paymentMethod, amountMinor })),
  /** The id of the step, set only while its refund is outstanding. */
  dueIn: id.optional(),
  isPaidBack: z.boolean().optional(),
  /** For a reservation: its new total. */
  reservedMinor: amountMinor.optional(),
  /** The response was lost, and a later check confirmed that the exchange succeeded. */
  checked: z.boolean(),
})
export type Exchanged = z.infer<typeof exchanged>

/**
 * An exchange that ended without completing. `settledThere` means that its card payment was resolved on the order's page.
 * `overtaken` means that a concurrent change to the order left nothing to exchange.
 */
const stopped = kept
  .pick({ orderId: true, number: true, inHand: true })
  .extend({ why: z.enum(['left', 'unanswered', 'settledThere', 'overtaken']) })
export type Stopped = z.infer<typeof stopped>

export interface ExchangeState {
  exchange: ExchangeInProgress | undefined
  /** The last completed exchange, kept until the next sale. */
  done: Exchanged | undefined
  /** Stays until it is dismissed, or until the next sale. */
  stopped: Stopped | undefined
}

const remembered = z.object({
  exchange: kept.optional(),
  done: exchanged.optional(),
  stopped: stopped.optional(),
})
const storageName = 'ticketcd.exchange'

/** An exchange starts on an order's page, is completed at the counter and survives a reload. */
export function createExchangeStore(memory: TillMemory) {
  const { exchange, done, stopped } = recalled(memory, storageName, remembered) ?? {}
  const store = create<ExchangeState>(() => ({
    exchange: exchange && { ...exchange, order: undefined },
    done,
    stopped,
  }))
  store.subscribe(now =>
    memory.setItem(
      storageName,
      JSON.stringify({
        ...now,
        exchange: now.exchange && { ...now.exchange, order: undefined, used: undefined },
      }),
    ),
  )
  return store
}

/** The exchange that the counter is working on. Undefined while the exchange is waiting for the previous customer to finish. */
export function exchangeInForce({ exchange }: ExchangeState): ExchangeInProgress | undefined {
  return exchange?.stands.is === 'waiting' ? undefined : exchange
}

/** Whether the exchange can be abandoned or replaced, which requires that none of its payments is in progress. */
export function mayLeave({ stands: { is } }: ExchangeInProgress): boolean {
  return is === 'waiting' || is === 'choosing'
}

/**
 * The state after an exchange that did not complete. If the cashier cancelled it, the screen shows only the cash to
 * return, if any.
 */
export function stop(
  { orderId, number, inHand }: ExchangeInProgress,
  why: Stopped['why'],
): Pick<ExchangeState, 'exchange' | 'stopped'> {
  return {
    exchange: undefined,
    stopped: why !== 'left' || inHand ? { orderId, number, inHand, why } : undefined,
  }
}

/** The order's lines for the tickets being returned. */
export function givenLines({ order, places }: Pick<ExchangeInProgress, 'order' | 'places'>): TicketLine[] {
  return order ? keptLines(order).filter(line => places.some(place => isSamePlace(place, line))) : []
}

/** Updates the exchange's order. Tickets that were removed from the order elsewhere are removed from the exchange too. */
export function withOrder(
  state: ExchangeState,
  order: Order,
  used?: OrderView['used'],
): Partial<ExchangeState> {
  const { exchange } = state
  if (exchange?.orderId !== order.orderId) return {}
  // While the exchange is being sent or checked, the tickets may have been removed by the exchange itself.
  if (!mayLeave(exchange)) return { exchange: { ...exchange, order, used } }
  const left = givenLines({ ...exchange, order })
  const isAsBefore = allows(order, exchange.isReserved ? 'reservation-changed' : 'exchange')
  if (!isAsBefore || (left.length === 0 && exchange.places.length > 0)) return stop(exchange, 'overtaken')
  const places = exchange.places.filter(place => left.some(line => isSamePlace(line, place)))
  return { exchange: { ...exchange, order, used, places } }
}
