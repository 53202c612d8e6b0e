import { keptGoods, leftForTicketsMinor } from '../codes/goods'
import { type Event, salesEndMs } from '../events/event'
import type { Order, Payment, Refund, TicketLine } from '../orders/order'
import { feesBorneMinor, isSamePlace, keptLines, refundableMinor } from '../orders/order-rules'
import { hasValidTickets } from '../orders/order-states'
import { dueFor } from '../orders/way-back'

/* What a cancelled or postponed performance, one that was "called off", means for an order. */

/** The id of the step that a cancellation takes on an order. It is the same at every till. */
export const cancellingStep = (cancellation: { operationId: string }, orderId: string): string =>
  `${cancellation.operationId}.${orderId}`

export const isCancellingStep = ({ orderId }: Order, operationId: string) =>
  operationId.endsWith(`.${orderId}`)

export const isCalledOff = (order: Order, { operationId, postponedEventId }: Refund) =>
  postponedEventId !== undefined || isCancellingStep(order, operationId)

/** Whether the cancellation of this performance took tickets from the order. */
export const lostToCancellation = (order: Order, eventId: string): boolean =>
  order.cancelled?.some(cancellation => cancellation.eventId === eventId) ||
  order.refunds.some(
    refund => isCancellingStep(order, refund.operationId) && refund.lines.some(line => line.eventId === eventId),
  )

/** The money that is still due because a performance was called off. */
export const dueCalledOff = (order: Order): Refund[] =>
  order.refunds.filter(refund => refund.status === 'due' && isCalledOff(order, refund))

/** Whether the order is a blank whose money is all due back, and none has left. A void can then still correct its typing. */
export const isManualTicketDueBack = (order: Order): boolean =>
  order.blank !== undefined && order.refunds.length > 0 && dueCalledOff(order).length === order.refunds.length

/** Whether such money is due to this card. Booking the payment as cash would let it leave the drawer. */
export const isDueToCard = (order: Order, payment: Payment): boolean =>
  payment.method === 'card' && dueFor(order, payment).some(refund => isCalledOff(order, refund))

/** What goes back for these tickets when the venue calls their performance off: their price and their fees. */
export const calledOffMinor = (order: Order, lines: readonly TicketLine[]): number =>
  unplaced(order).length > 0
    ? order.totalMinor
    : Math.min(refundableMinor(order, lines) + feesBorneMinor(order, lines), leftForTicketsMinor(order))

/** Whether the order is a paid blank of this performance that got no place, and has not been given back. */
export const isDoubleSaleAt = (order: Order, eventId: string): boolean =>
  order.blankOf === eventId && keptGoods(order).length > 0

/** Whether the order is a blank whose guest has not given it back. Calling the performance off sends nobody home. */
export const isManualTicketInUse = (order: Order): boolean =>
  order.blankOf !== undefined &&
  hasValidTickets(order) &&
  (isDoubleSaleAt(order, order.blankOf) ||
    keptLines(order).some(({ eventId }) => eventId === order.blankOf) ||
    order.refunds.some(refund => isCalledOff(order, refund)))

/** The ticket that a blank without a place was sold as. Any other order has none. */
export const unplaced = ({ lines, blankTicket }: Order): TicketLine[] =>
  blankTicket && lines.length === 0 ? [blankTicket] : []

/** The tickets that the guests have paid for or reserved, with the one that a clash still owes its guest. */
const ticketsOwed = (order: Order): TicketLine[] => [
  ...keptLines(order),
  ...unplaced(order).filter(line => isDoubleSaleAt(order, line.eventId)),
]

/** The tickets that one step took from an order because their performance was called off, and their money. */
export interface CancellationLoss {
  operationId: string
  lines: TicketLine[]
  refunds: Refund[]
  /** The order that was begun for another date. It may never have been made. */
  rebookedIn: string | undefined
}

/** The tickets for a performance that this step took from the order. */
export function linesLost(order: Order, eventId: string, operationId: string): TicketLine[] {
  const returned = order.refunds
    .filter(refund => refund.operationId === operationId)
    .flatMap(refund => refund.lines)
    .flatMap(place => order.lines.findLast(line => isSamePlace(line, place)) ?? [])
  const others =
    order.cancelled?.find(cancellation => cancellation.operationId === operationId)?.lines ??
    [...order.lines, ...unplaced(order)].filter(line => line.eventId === eventId)
  return returned.length > 0 ? returned : others
}

export function lossesAt(order: Order, { eventId, cancellation }: Event): CancellationLoss[] {
  if (order.blank !== undefined && order.status === 'void') return []
  const cancelledIn = cancellation && cancellingStep(cancellation, order.orderId)
  return order.operations.flatMap(operationId => {
    const refunds = order.refunds.filter(refund => refund.operationId === operationId)
    if (operationId !== cancelledIn && refunds[0]?.postponedEventId !== eventId) return []
    const rebookedIn = order.rebooked?.findLast(rebooking => rebooking.lostIn === operationId)?.orderId
    return { operationId, lines: linesLost(order, eventId, operationId), refunds, rebookedIn }
  })
}

/** Whether the tickets were paid, and their money is still in the venue, so that it can pay for another date. */
export const canPayAgain = (order: Order, refunds: readonly Refund[]): boolean =>
  refunds.some(refund => refund.lines.length > 0 || unplaced(order).length > 0) &&
  refunds.every(
    refund =>
      (refund.status === 'due' && refund.method !== 'agency') || refund.method === 'gift' || refund.amountMinor === 0,
  )

/**
 * The tickets that were bought for a postponed performance's earlier date.
 * @param order as it is stored, with the starts at the time of the sale
 */
export const forOldDate = (order: Order, { eventId, start, postponement }: Event): TicketLine[] =>
  postponement
    ? ticketsOwed(order).filter(
        line => line.eventId === eventId && ![start, postponement.to].includes(line.eventStart),
      )
    : []

/** Those of them that a cashier takes back without a PIN, which she does until the new date's doors open. A clash is taken back for as long as places are sold. */
export function mayGiveUp(order: Order, event: Event, nowMs: number): TicketLine[] {
  const isOpen = !event.cancellation && nowMs < Date.parse(event.doors ?? event.start)
  const isCardAsCash = order.payments.some(
    payment => payment.method === 'cash' && payment.corrected?.[0]?.method === 'card',
  )
  if (order.status !== 'sold' || isCardAsCash) return []
  if (isDoubleSaleAt(order, event.eventId))
    return !event.cancellation && nowMs < salesEndMs(event) ? unplaced(order) : []
  return isOpen ? forOldDate(order, event) : []
}

/** Whether the money went onto a gift card only to pay for another date. */
export const paysOtherDate = ({ rebooked = [] }: Order, { method, operationId }: Refund): boolean =>
  method === 'gift' && rebooked.some(({ lostIn }) => lostIn === operationId)
