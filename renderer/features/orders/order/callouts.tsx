import { useEffect, useRef, useState } from 'react'
import { Link } from 'wouter'
import { windowSeller } from '#shared/audience/seller'
import { linesLost, unplaced } from '#shared/cancelling/called-off'
import { amountOf } from '#shared/drawers/figures'
import { scannedPaper, seatOnPaper } from '#shared/moves/moved-tickets'
import type { OrderView } from '#shared/orders/find-orders'
import { netRefunds, owedIn } from '#shared/orders/gift-credit'
import type { OrderStep } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { dueWay } from '#shared/orders/payment-methods'
import { replacesFailed } from '#shared/orders/stripe-refunds'
import { shopSeller } from '#shared/shop/seller'
import { placesInWords } from '../../../sale/rules/row-seats'
import { useEvents } from '../../../stores/events'
import { useUser } from '../../../stores/session'
import { useTerminal, useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { performanceName, shortDay, timeOfDay } from '../../../ui/dates'
import { orderPath } from '../../../ui/paths'
import { formatMoney } from '../../../ui/text'
import { laterText, ordersText } from '../../../ui/text/later'
import { methodNamed } from '../../../ui/text/method-names'
import { placeWords } from '../rules/place-words'
import { scannedIn } from '../rules/scanned-in'

const text = laterText.cancellingText.window

const timesAtMost = 4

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
  // Paying out settles everything that is due, so the callouts have to add up to that amount.
  const alsoDue = losses?.length
    ? netRefunds(order).filter(
        refund =>
          refund.status === 'due' &&
          refund.amountMinor > 0 &&
          !losses.some(({ lostIn }) => lostIn === owedIn(refund)),
      )
    : []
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
            netRefunds(order)
              .filter(refund => owedIn(refund) === lostIn && refund.amountMinor > 0)
              .map(refund => (
                <p key={refund.refundId} className="text-ink text-title">
                  {refund.status === 'due'
                    ? ordersText.isDueBack(
                        refund.amountMinor,
                        order.currency,
                        dueWay(refund) && methodNamed(refund),
                      )
                    : ordersText.did.refund(refund.amountMinor, order.currency, methodNamed(refund))}
                </p>
              ))
          )}
        </Callout>
      ))}
      {alsoDue.map(refund => (
        <Callout
          key={refund.refundId}
          tone="warn"
          title={ordersText.isDueBack(
            refund.amountMinor,
            order.currency,
            dueWay(refund) && methodNamed(refund),
          )}
        >
          {refund.reason}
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

/** Warns about a Stripe payment that can no longer be refunded here, and about a refund that failed. */
export function StripeCallouts({ order }: Pick<OrderView, 'order'>) {
  const timeZone = useTimeZone()
  const words = ordersText.stripe
  const money = (minor: number) => formatMoney(minor, order.currency)
  const failedMinor = amountOf(
    order.refunds.filter(one => one.status === 'due' && replacesFailed(order, one)),
  )
  return (
    <>
      {order.payments.map(
        ({ paymentId, amountMinor, frozen }) =>
          frozen && (
            <Callout key={paymentId} tone="danger" title={words[frozen.why](money(amountMinor))}>
              {frozen.respondBy &&
                `${words.respondBy(`${shortDay(frozen.respondBy, timeZone)} ${timeOfDay(frozen.respondBy, timeZone)}`)} `}
              {frozen.returnedMinor > 0 && `${words.returned(money(frozen.returnedMinor))} `}
              {words.frozen}
            </Callout>
          ),
      )}
      {failedMinor > 0 && (
        <Callout tone="warn" title={words.dueAgain(money(failedMinor))}>
          {words.payAgain}
        </Callout>
      )}
    </>
  )
}

/** Shows that another user or till changed the order while it was open. The page already displays the new state. */
export function ChangedElsewhere({ view: { order, people } }: { view: OrderView }) {
  const known = useRef(order.steps?.length ?? 0)
  const [news, setNews] = useState<OrderStep>()
  const username = useUser()?.username
  const till = useTerminal(({ welcome }) => welcome?.terminalId)

  useEffect(() => {
    const all = order.steps ?? []
    const last = all.length > known.current ? all.at(-1) : undefined
    known.current = all.length
    if (last && (last.by !== username || last.terminalId !== till)) setNews(last)
  }, [order, username, till])

  if (!news) return null
  const { action, by, terminalId } = news
  const what = ordersText.what[action] ?? ordersText.otherStep
  return (
    <Callout
      tone="warn"
      title={
        by === windowSeller || by === shopSeller
          ? ordersText.changedByCustomer(what)
          : ordersText.changedElsewhere(what, people[by] ?? by, terminalId)
      }
    >
      <Button kind="quiet" size="small" className="-ml-2.5" onClick={() => setNews(undefined)}>
        {ordersText.tidy}
      </Button>
    </Callout>
  )
}

/** Warns the cashier, before any refund, that these customers have already been admitted. */
export function UsedCallout({ used = [], order }: Pick<OrderView, 'used' | 'order'>) {
  const timeZone = useTimeZone()
  const scannedBefore =
    order.elsewhere?.tickets.filter(ticket => ticket.wasScanned && !ticket.isCancelled).length ?? 0
  if (used.length === 0) return null
  const when = ({ at }: { at: string }) => `${shortDay(at, timeZone)} ${timeOfDay(at, timeZone)}`
  const times = [...new Set(used.map(when))]
  return (
    <Callout tone="warn" title={laterText.doorText.usedTickets(used.length)}>
      {times.slice(0, timesAtMost).map(time => {
        const labels = used.filter(entry => when(entry) === time).map(entry => entry.placeLabel)
        return <p key={time}>{`${placesInWords(labels, labels.length)}: ${time}`}</p>
      })}
      {times.length > timesAtMost && '…'}
      {scannedBefore > 0 && <p>{laterText.doorText.scannedBefore(scannedBefore)}</p>}
    </Callout>
  )
}

/** Warns the cashier, before a refund or exchange, that a ticket's performance is over. */
export function OverCallout({ over = [] }: Pick<OrderView, 'over'>) {
  const timeZone = useTimeZone()
  const [first] = over
  if (!first) return null
  const name = performanceName({ eventName: first.name, eventStart: first.start }, timeZone)
  return (
    <Callout
      tone="warn"
      title={over.length > 1 ? ordersText.areOver(over.length) : ordersText.isOver(name)}
    />
  )
}

/**
 * Shows a scanned ticket's status, unless it is simply valid. Without a scan, it warns if the customer's tickets still
 * show their seats from before a move.
 */
export function PaperCallout({
  view: { order, losses },
  code,
}: {
  view: OrderView
  code: string | undefined
}) {
  // A ticket for a cancelled performance still entitles its holder to a refund.
  const cancelled = (losses ?? [])
    .filter(({ isCancelled }) => isCancelled)
    .flatMap(({ eventId, lostIn }) => linesLost(order, eventId, lostIn))
  const standing = [...keptLines(order), ...cancelled]
  const ticket = scannedIn(order, code, standing)
  const paper = ticket && scannedPaper(order, ticket, standing)
  // If a ticket is invalidated while its order is open, it was still valid when scanned, so it needs no warning.
  const [whenScanned] = useState(paper?.is)
  const hasEnded = (is: typeof whenScanned) => is === 'given-up' || is === 'replaced'
  if (hasEnded(paper?.is) && !hasEnded(whenScanned)) return null
  // The cancellation callout already explains why this ticket is no longer valid.
  if (paper?.is === 'valid' && cancelled.includes(paper.line)) return null
  if (paper?.is === 'given-up') return <Callout tone="danger" title={ordersText.paper.givenUp} />
  if (paper?.is === 'replaced')
    return (
      <Callout tone="danger" title={ordersText.paper.replaced}>
        {(paper.line.issue ? ordersText.paper.replacedBy : ordersText.paper.replacedByList)(
          placeWords(paper.line),
        )}
      </Callout>
    )
  if (paper?.was)
    return (
      <Callout tone="ok" title={ordersText.paper.moved(placeWords(paper.line))}>
        {ordersText.paper.movedFrom(placeWords(paper.was))}
      </Callout>
    )
  const outdated = keptLines(order).filter(line => seatOnPaper(order, line)).length
  if (outdated === 0) return null
  return (
    <Callout tone="warn" title={ordersText.paper.outdated(outdated)}>
      {ordersText.paper.outdatedNext}
    </Callout>
  )
}
