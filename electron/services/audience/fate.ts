import type { CustomerOrder, CustomerPerformance } from '#shared/audience/contract'
import { paysOtherDate } from '#shared/cancelling/called-off'
import { mayGiveUp } from '#shared/cancelling/postponed'
import { donatedMinor } from '#shared/codes/goods'
import { amountOf } from '#shared/drawers/figures'
import { isListed } from '#shared/events/event'
import { movesOf } from '#shared/moves/moved-tickets'
import { depositedMinor, runsOutAt } from '#shared/orders/deposits'
import { netRefunds } from '#shared/orders/gift-credit'
import type { Order, TicketLine } from '#shared/orders/order'
import { dueBackMinor, keptLines, returnedMinor } from '#shared/orders/order-rules'
import { stripeRefundsOf } from '#shared/orders/stripe-refunds'
import { placeIn } from '../../data/replica'
import { shopToPay } from '../../terminal/shops'
import type { Uses } from '../../terminal/uses'
import { shownTickets } from './shown'

function performanceOf(
  { replica, clock }: Uses<'replica' | 'clock'>,
  order: Order,
  line: TicketLine,
): CustomerPerformance {
  const { eventId, eventName, eventStart } = line
  const event = replica.state.inventories.get(eventId)?.event?.value
  if (!event) return { eventId, name: eventName, start: eventStart, state: 'over', mayGiveUp: false }
  const { name, start, doors, status, cancellation, postponement } = event
  const isCancelled = status === 'cancelled' || cancellation !== undefined
  return {
    eventId,
    name,
    start,
    doors,
    place: placeIn(replica.state, event),
    state: isCancelled ? 'cancelled' : isListed(event, clock.now()) ? 'coming' : 'over',
    movedFrom: Date.parse(eventStart) === Date.parse(start) ? undefined : eventStart,
    reason: cancellation?.reason ?? (postponement?.to === start ? postponement.reason : undefined),
    mayGiveUp: mayGiveUp(order, event, clock.now()).length > 0,
  }
}

function dueBackOf({ replica }: Uses<'replica'>, order: Order): CustomerOrder['dueBack'] {
  const cashMinor = dueBackMinor({
    payments: [],
    refunds: order.refunds.filter(refund => refund.method === 'cash'),
  })
  const toCard = stripeRefundsOf(order).filter(({ isDue }) => isDue)
  const cardMinor = amountOf(toCard.filter(({ isInterac }) => !isInterac))
  const counterMinor = cashMinor + amountOf(toCard) - cardMinor
  const restMinor = dueBackMinor(order) - counterMinor - cardMinor
  const parts: CustomerOrder['dueBack'] = [
    { way: 'counter', amountMinor: counterMinor },
    { way: 'card', amountMinor: cardMinor },
    { way: shopToPay(replica.state, order) ? 'shop' : 'bank', amountMinor: restMinor },
  ]
  return parts.filter(({ amountMinor }) => amountMinor > 0)
}

/** The current status of an order's performances, tickets and payments. @param order the order as stored */
export function fateOf(parts: Uses<'replica' | 'clock'>, order: Order) {
  const kept = keptLines(order)
  const removed = order.cancelled?.flatMap(({ lines }) => lines) ?? []
  const all = [...order.lines, ...removed]
  const firsts = all.filter(line => all.find(({ eventId }) => eventId === line.eventId) === line)
  const paid = netRefunds(order).filter(refund => refund.status !== 'due')
  const givenBack = paid.filter(refund => !paysOtherDate(order, refund) && refund.method !== 'donation')
  return {
    reservedUntil: runsOutAt(order),
    depositMinor: order.status === 'reserved' ? depositedMinor(order) : 0,
    hasRunOut: order.steps?.some(({ action }) => action === 'reservation-expired') ?? false,
    performances: firsts.map(line => performanceOf(parts, order, line)),
    lines: shownTickets(order, kept).map(line => ({ ...line, hasMoved: movesOf(order, line).length > 0 })),
    goneLines: [
      ...shownTickets(
        order,
        order.lines.filter(line => !kept.includes(line)),
      ),
      ...removed,
    ],
    newGiftMinor: givenBack.reduce((sum, refund) => sum + (refund.newGiftMinor ?? 0), 0),
    givenBackMinor: returnedMinor({ refunds: givenBack }),
    donatedMinor: donatedMinor(order),
    otherDateMinor: returnedMinor({ refunds: paid.filter(refund => paysOtherDate(order, refund)) }),
    dueBack: dueBackOf(parts, order),
  }
}
