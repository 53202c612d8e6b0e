import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { event, instant, reasonForGuests } from '../events/event'
import { order, paymentMethod } from '../orders/order'
import { place } from '../selling/contract'

/** One part of a party's money. `taken`: they still have their tickets, and a cancellation would give it back. */
const part = z.looseObject({
  method: paymentMethod,
  amountMinor: z.number(),
  state: z.enum(['taken', 'due', 'paid']),
  /** The shop that is to give it back. The bank must not pay it too. */
  shop: z.string().optional(),
  /** These three let the bank find the payment. */
  paidAt: z.string().optional(),
  reference: z.string().optional(),
  cardLastFour: z.string().optional(),
})
export type MoneyPart = z.infer<typeof part>

const party = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  /** An imported order's number and barcodes at its seller. */
  oldCodes: z.array(z.string()).optional(),
  name: z.string().optional(),
  /** Its customer was erased. */
  isErased: z.boolean().optional(),
  phone: z.string().optional(),
  email: z.string().optional(),
  /** With those that they lost or gave up. */
  tickets: z.number(),
  keptTickets: z.number(),
  /** The labels of all those places. */
  seats: z.array(z.looseObject({ areaName: z.string(), placeLabel: z.string() })).optional(),
  /** Given up after a postponement. Others may have bought those places since. */
  givenUpTickets: z.number().optional(),
  state: z.enum([
    'has-tickets',
    'no-place',
    'reserved',
    'paying',
    'being-cancelled',
    'due',
    'paid-back',
    'gift-card',
    'other-date',
    'other-date-ended',
    'released',
    'waiting',
  ]),
  /** They booked after the postponement, or have made their choice since, and so know what became of the date. */
  knowsDate: z.boolean(),
  /** Whether the email with the news goes out three hours before the start. Absent while they have none. */
  mail: z.enum(['in-time', 'late']).optional(),
  money: z.array(part),
})
export type ConcernedParty = z.infer<typeof party>

/** Somebody on the waiting list who has had no offer, and so has no order. */
const waiting = party
  .pick({ name: true, phone: true, email: true, tickets: true })
  .extend({ partyId: z.string() })

const concerned = z.looseObject({
  event,
  parties: z.array(party),
  waiting: z.array(waiting),
  sendsMail: z.boolean().optional(),
  /** The ids of the orders and waiting parties that somebody has reached with the latest news. */
  rung: z.array(z.string()).optional(),
})
export type Concerned = z.infer<typeof concerned>

/** How many orders one call books as paid by the bank. */
export const bookedAtOnce = 100

const otherEvent = z.looseObject({ name: z.string(), start: z.string() })
const ofEvent = z.strictObject({ eventId: id })
const step = z.strictObject({ orderId: id, operationId: id })
/** `lostIn` is the step that took the tickets. */
const loss = ofEvent.extend({ orderId: id, lostIn: id })
/** The code for a new gift card, which the page draws. */
const code = id.max(80)
const cannotChange = refusing('NOT_FOUND', 'ORDER_IS', 'EDITED_MEANWHILE', 'DISK_FAILED')

/** Postponing a performance, and serving the guests of one that was postponed, or cancelled with `events.cancel`. */
export const cancellingContract = {
  /** Everybody who has a place, or lost one because the performance was called off, from A to Z. */
  concerned: reads('cashier').input(ofEvent).output(concerned).errors(refusing('NOT_FOUND')),
  /** What else the hall has at a new start: a performance at that time, or one on another plan on that day. */
  checkDate: reads('manager')
    .input(ofEvent.extend({ start: instant }))
    .output(z.looseObject({ overlaps: otherEvent.optional(), otherPlan: otherEvent.optional() }))
    .errors(refusing('NOT_FOUND')),
  /** Gives the performance a new start. Tickets and seats stay valid, and their owners may give them up. */
  postpone: writes('manager')
    .input(ofEvent.extend({ seenStart: instant, start: instant, reason: reasonForGuests.optional() }))
    .output(event)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'IN_THE_PAST', 'NOT_ON_SALE', 'LIMIT_EXCEEDED')),
  /** Ticks guests on the telephone list, or takes the tick away. */
  markRung: writes('cashier')
    .input(ofEvent.extend({ partyIds: z.array(id).min(1).max(100), isRung: z.boolean() }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** Takes back tickets for a postponed performance's old date, and makes their money due. */
  giveUp: writes('cashier')
    .input(step.extend({ eventId: id, places: z.array(place).min(1).max(2_000) }))
    .output(order)
    .errors({ ...cannotChange, ...refusing('NOT_ITS_TICKETS', 'APPROVAL_NEEDED', 'GIFT_TOO_LOW') }),
  /** Puts what is due for called-off performances on a new gift card. */
  toGiftCard: writes('cashier')
    .input(step.extend({ code }))
    .output(order)
    .errors({ ...cannotChange, ...refusing('CODE_TAKEN') }),
  /** The production's dates that are on sale, and which places the party would get there. */
  otherDates: reads('cashier')
    .input(loss)
    .output(
      z.looseObject({
        dates: z.array(
          z.looseObject({
            eventId: z.string(),
            start: z.string(),
            places: z.enum(['same', 'other', 'none']),
            seats: z.array(
              z.looseObject({
                areaName: z.string(),
                placeLabel: z.string(),
                isWheelchair: z.boolean().optional(),
              }),
            ),
          }),
        ),
      }),
    )
    .errors(refusing('NOT_FOUND')),
  /** Gives the party places at one of those dates for the money that it had paid. Asked again, it gives the same new order. */
  rebook: writes('cashier')
    .input(loss.extend({ toEventId: id, code }))
    .output(order)
    .errors({
      ...cannotChange,
      ...refusing(
        'NO_LIKE_PLACES',
        'SEAT_TAKEN',
        'SOLD_OUT',
        'NOT_ON_SALE',
        'CODE_TAKEN',
        'GIFT_TOO_LOW',
        'ORDER_ABANDONED',
        'HOLD_EXPIRED',
      ),
    }),
  /** Books that the bank has paid what these orders had due to cards and accounts. `paidBefore`: numbers of those with nothing due. */
  paidByBank: writes('manager')
    .input(
      ofEvent.extend({
        operationId: id.max(40),
        orderIds: z.array(id).min(1).max(bookedAtOnce),
        reference: z.string().trim().min(1).max(80),
      }),
    )
    .output(z.looseObject({ paidBefore: z.array(z.string()) }))
    .errors(cannotChange),
}
