import { keptGoods, leftForTicketsMinor } from '../codes/goods'
import type { Event } from '../events/event'
import { netRefunds, owedIn } from '../orders/gift-credit'
import type { Exchange, Order, Refund, TicketLine } from '../orders/order'
import { feesBorneMinor, isSamePlace, keptLines, refundableMinor, refundsEver } from '../orders/order-rules'
import { hasValidTickets } from '../orders/order-states'
import { isThirdParty } from '../orders/payment-methods'

/* How a cancelled or postponed ("called off") performance affects an order. */

/** The id of the step that a cancellation applies to an order. It is the same at every till. */
export const cancellingStep = (cancellation: { operationId: string }, orderId: string): string =>
  `${cancellation.operationId}.${orderId}`

export const isCancellingStep = ({ orderId }: Order, operationId: string) =>
  operationId.endsWith(`.${orderId}`)

/** Whether a cancellation or postponement caused this refund. This includes what remains after moving to a cheaper date. */
export const isCalledOff = (order: Order, refund: Refund): boolean =>
  refund.postponedEventId !== undefined ||
  isCancellingStep(order, owedIn(refund)) ||
  (order.exchanges ?? []).some(({ lostIn, operationId }) => lostIn && operationId === owedIn(refund))

/** Whether cancelling this performance removed tickets from the order. */
export const lostToCancellation = (order: Order, eventId: string): boolean =>
  order.cancelled?.some(cancellation => cancellation.eventId === eventId) ||
  order.refunds.some(
    refund =>
      isCancellingStep(order, refund.operationId) && refund.lines.some(line => line.eventId === eventId),
  )

/** The refunds still due because a performance was cancelled or postponed. */
export const dueCalledOff = (order: Order): Refund[] =>
  order.refunds.filter(refund => refund.status === 'due' && isCalledOff(order, refund))

/** Whether the order is a manual ticket with all its refunds still due. If so, it can still be voided to correct a typo. */
export const isManualTicketDueBack = (order: Order): boolean =>
  order.blank !== undefined && order.refunds.length > 0 && dueCalledOff(order).length === order.refunds.length

/** The refund for these tickets when the venue cancels or postpones their performance: their price plus their fees. */
export const calledOffMinor = (order: Order, lines: readonly TicketLine[]): number =>
  unplaced(order).length > 0
    ? order.totalMinor
    : Math.min(refundableMinor(order, lines) + feesBorneMinor(order, lines), leftForTicketsMinor(order))

/** Whether the order is a paid manual ticket for this performance that was not allocated a place and has not been refunded. */
export const isDoubleSaleAt = (order: Order, eventId: string): boolean =>
  order.blankOf === eventId && keptGoods(order).length > 0

/** Whether the order is a manual ticket that has not been returned. A cancellation or postponement is not a return. */
export const isManualTicketInUse = (order: Order): boolean =>
  order.blankOf !== undefined &&
  hasValidTickets(order) &&
  (isDoubleSaleAt(order, order.blankOf) ||
    keptLines(order).some(({ eventId }) => eventId === order.blankOf) ||
    refundsEver(order).some(refund => isCalledOff(order, refund)))

/** For a manual ticket without a place, returns the ticket line that was sold. Empty for any other order. */
export const unplaced = ({ lines, blankTicket }: Order): TicketLine[] =>
  blankTicket && lines.length === 0 ? [blankTicket] : []

/** The tickets that one step removed from an order because of a cancellation or postponement, along with their refunds. */
export interface CancellationLoss {
  operationId: string
  lines: TicketLine[]
  refunds: Refund[]
  /** The customer returned the tickets after a postponement. */
  isGivenUp: boolean
  /** The exchange for another date. */
  exchange: Exchange | undefined
  /** The id of the replacement order, if a gift card was used instead of an exchange. That order may never have been created. */
  rebookedIn: string | undefined
}

/** The tickets that this step removed from the order for one performance. */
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
  const net = netRefunds(order)
  return order.operations.flatMap(operationId => {
    const first = refundsEver(order).find(refund => owedIn(refund) === operationId)
    const isGivenUp = first?.postponedEventId === eventId
    if (operationId !== cancelledIn && !isGivenUp) return []
    const exchange = order.exchanges?.find(({ lostIn }) => lostIn === operationId)
    const refunds = net.filter(refund => [operationId, exchange?.operationId].includes(owedIn(refund)))
    const rebookedIn = order.rebooked?.findLast(rebooking => rebooking.lostIn === operationId)?.orderId
    const lines = exchange?.from ?? linesLost(order, eventId, operationId)
    return { operationId, lines, refunds, isGivenUp, exchange, rebookedIn }
  })
}

/** Whether the money can be put towards another date: the tickets were paid for, and the venue still holds the payment. */
export const canPayAgain = (order: Order, refunds: readonly Refund[]): boolean =>
  refunds.some(refund => refund.lines.length > 0 || unplaced(order).length > 0) &&
  !order.refunds.some(({ reopens }) => refunds.some(({ refundId }) => refundId === reopens?.refundId)) &&
  refunds.every(
    refund =>
      (refund.status === 'due' && !isThirdParty(refund)) ||
      refund.method === 'gift' ||
      refund.amountMinor === 0,
  )

/** Pays from the gift cards that received the refund for the lost tickets. A card issued for that refund is used first. */
export function creditIn({ refunds }: Order, lostIn: string, sumMinor: number) {
  let leftMinor = sumMinor
  return refunds
    .filter(refund => refund.operationId === lostIn && refund.method === 'gift')
    .sort((one, other) => Number(other.status === 'paid') - Number(one.status === 'paid'))
    .flatMap(({ reference: code = '', amountMinor: atMostMinor }) => {
      const amountMinor = Math.min(leftMinor, atMostMinor)
      leftMinor -= amountMinor
      return amountMinor > 0 ? [{ method: 'gift' as const, code, amountMinor, isCredit: true }] : []
    })
}

/** Whether the refund was put on a gift card only to pay for another date. */
export const paysOtherDate = ({ rebooked = [] }: Order, { method, operationId }: Refund): boolean =>
  method === 'gift' && rebooked.some(({ lostIn }) => lostIn === operationId)
