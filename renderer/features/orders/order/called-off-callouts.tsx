import { Link } from 'wouter'
import { unplaced } from '#shared/cancelling/called-off'
import { dueWay } from '#shared/orders/elsewhere'
import type { OrderView } from '#shared/orders/find-orders'
import { keptLines } from '#shared/orders/order-rules'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { orderPath } from '../../../ui/paths'
import { laterText, ordersText } from '../../../ui/text/later'

const text = laterText.cancellingText.window

/** Shows which of the order's performances were cancelled or postponed, and the status of their refunds. */
export function CalledOffCallouts({ view: { order, losses, postponed } }: { view: OrderView }) {
  const timeZone = useTimeZone()
  const when = (start: string) => `${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)}`
  const isDoubleSale = unplaced(order).length > 0
  const wasGivenUp = (lostIn: string) =>
    order.refunds.some(refund => refund.operationId === lostIn && refund.postponedEventId)
  // A cancellation is processed order by order, and may not have reached this order yet.
  const ahead = useEvents(({ byId }) =>
    keptLines(order).find(line => byId.get(line.eventId)?.status === 'cancelled'),
  )
  return (
    <>
      {ahead && (
        <Callout tone="warn" title={text.cancelled(ahead.eventName, when(ahead.eventStart))}>
          {text.inAMoment}
        </Callout>
      )}
      {losses?.map(({ lostIn, name, start, isCancelled, rebookedIn }) => (
        <Callout
          key={lostIn}
          tone="warn"
          title={text[isCancelled && !wasGivenUp(lostIn) ? 'cancelled' : isDoubleSale ? 'clash' : 'gaveUp'](
            name,
            when(start),
          )}
        >
          {rebookedIn ? (
            <Link href={orderPath(rebookedIn.orderId)} className="text-accent underline">
              {(rebookedIn.isGivenBack ? text.hadOtherDate : text.hasOtherDate)(rebookedIn.number)}
            </Link>
          ) : (
            order.refunds
              .filter(refund => refund.operationId === lostIn && refund.amountMinor > 0)
              .map(refund => (
                <p key={refund.refundId} className="text-ink text-title">
                  {refund.status === 'due'
                    ? ordersText.isDueBack(refund.amountMinor, order.currency, dueWay(refund))
                    : ordersText.did.refund(refund.amountMinor, order.currency, refund.method)}
                </p>
              ))
          )}
        </Callout>
      ))}
      {postponed?.map(({ eventId, name, start }) => (
        <Callout
          key={eventId}
          tone="warn"
          title={text[isDoubleSale ? 'clash' : 'postponed'](name, when(start))}
        >
          {order.status === 'reserved'
            ? text.staysReserved
            : order.lines.length > 0
              ? text.stayValid
              : text.noPlace}
        </Callout>
      ))}
    </>
  )
}
