import { z } from 'zod'
import { number, text } from '../base/action-fields'
import { paymentMethod } from './order'

/** The engine adds these fields to every record about an order. The record that creates the order has no `operationId`. */
const onOrder = z.object({ number: text, operationId: text, approvedBy: text, alone: text }).partial()
const money = onOrder.extend({ amountMinor: number, currency: text })
/** Who reported the outcome of a card payment. */
const lastWord = z.object({ by: z.enum(['device', 'supervisor', 'stripe']), reason: text.optional() })
const sale = onOrder.extend({
  totalMinor: number,
  currency: text,
  tickets: number,
  invoice: text.optional(),
  isForCollection: z.boolean().optional(),
  blank: number.optional(),
  lastWord: lastWord.optional(),
  insteadOf: paymentMethod.optional(),
})
const cardEnded = money.extend({ lastWord })
const paymentEnded = onOrder.extend({ outcome: text, lastWord })
const letGo = onOrder.extend({ why: text })
const ofCancelledEvent = onOrder.extend({ eventId: text, tickets: number })

export const orderActions = {
  sale,
  'payment-begun': sale,
  reservation: sale,
  'invoice-issued': sale,
  deposit: onOrder.extend({
    restMinor: number,
    currency: text,
    lastWord: lastWord.optional(),
    insteadOf: paymentMethod.optional(),
  }),
  'card-charged': sale,
  'card-replaced': sale,
  'card-asked': money,
  'card-not-charged': cardEnded,
  'card-refund-due': cardEnded,
  'payment-not-charged': paymentEnded,
  'payment-refund-due': paymentEnded,
  refund: money.extend({ tickets: number, method: paymentMethod.optional(), eventId: text.optional() }),
  void: money,
  'paid-back': money,
  'credit-returned': money,
  'refund-failed': money,
  'payment-noted': onOrder.extend({ paymentId: text, frozen: text.optional() }),
  exchange: onOrder.extend({ differenceMinor: number, currency: text, from: number, to: number }),
  swap: onOrder.extend({ with: text, place: text, other: text }),
  'payment-corrected': onOrder.extend({ paymentId: text, from: paymentMethod, to: paymentMethod }),
  'tendered-corrected': money.extend({
    paymentId: text,
    fromMinor: number,
    toMinor: number,
    reason: text.optional(),
  }),
  reprint: onOrder.extend({ tickets: number, issues: z.array(number.optional()) }),
  'invoice-cancelled': onOrder.extend({ invoice: text, reason: text }),
  'reservation-extended': onOrder.extend({ until: text }),
  'reservation-changed': onOrder.extend({ tickets: number, totalMinor: number, currency: text }),
  'reservation-split': onOrder.extend({ with: text }),
  'note-set': onOrder,
  'reservation-let-go': letGo,
  'reservation-expired': letGo,
  'reservation-cancelled': ofCancelledEvent,
  'reservation-lessened': ofCancelledEvent.extend({ totalMinor: number, currency: text }),
  /** If `steps` is set, the order already existed but was missing that many steps. */
  'brought-back': onOrder.extend({ steps: number.optional() }),
  'seats-moved': onOrder.extend({ eventId: text, tickets: number }),
}
