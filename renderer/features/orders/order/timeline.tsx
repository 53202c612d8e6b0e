import { detailOf, orderActionNames } from '#shared/contract/actions'
import { originOf } from '#shared/orders/elsewhere'
import type { OrderView } from '#shared/orders/find-orders'
import { takenIn } from '#shared/orders/flows'
import type { FileChange } from '#shared/orders/old-ticket'
import type { TicketLine } from '#shared/orders/order'
import { isSomething } from '#shared/orders/order-rules'
import { dueWay } from '#shared/orders/payment-methods'
import { isFailedRefund } from '#shared/orders/stripe-refunds'
import { shopSeller } from '#shared/shop/seller'
import { useTimeZone } from '../../../stores/terminal'
import { Dot, type Tone } from '../../../ui/chip'
import { clockTime, dayAndTime, dayKey, dayName } from '../../../ui/dates'
import { formatMoney, named } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodLabel, methodNamed } from '../../../ui/text/method-names'
import { useNow } from '../../../ui/use-now'
import { placeWords } from '../rules/place-words'
import { type TimelineItem, timelineOf } from '../rules/timeline'

const minuteMs = 60_000
/** The maximum number of moved seats to name. For larger groups, the remaining seats appear on the tickets card. */
const movesNamed = 8
const { detail } = ordersText

/** The order's history, newest first: what happened, when, by whom and where. */
export function Timeline({ view }: { view: OrderView }) {
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  const happenings = timelineOf(view)
  return (
    <section aria-label={ordersText.timeline} className="border-line border-t px-4 py-3">
      <h2 className="text-panel">{ordersText.timeline}</h2>
      <ol className="mt-2">
        {happenings.map((happening, n) => {
          const isNewDay =
            n === 0 || dayKey(happening.at, timeZone) !== dayKey(happenings[n - 1]?.at ?? now, timeZone)
          // Most imported files have only the date of a sale, not the time.
          const isTimed = originOf(view.order).hasTime || happening.id !== view.order.orderId
          return (
            <li
              key={happening.id}
              className="relative grid grid-cols-[--spacing(4)_minmax(0,1fr)_auto] gap-x-2 pb-3 before:absolute before:top-4 before:bottom-[-4px] before:left-1.75 before:w-px before:bg-line last:before:hidden"
            >
              <span className="mt-1.5 grid h-2 place-items-center">
                <Dot tone={toneOf(happening)} />
              </span>
              <div className="min-w-0">
                <p className="text-label">{titleOf(happening, view.order)}</p>
                {detailsOf(happening, view.order, at => dayAndTime(at, now, timeZone)).map(line => (
                  <p key={line} className="text-ink-soft text-meta">
                    {line}
                  </p>
                ))}
                <p className="text-ink-faint text-meta">{whoOf(happening, view)}</p>
              </div>
              <time dateTime={happening.at} className="text-right text-ink-faint text-meta">
                {isTimed && clockTime(happening.at, timeZone)}
                {(isNewDay || !isTimed) && (
                  <span className="block">{dayName(happening.at, now, timeZone)}</span>
                )}
              </time>
            </li>
          )
        })}
      </ol>
    </section>
  )
}

function titleOf(
  { id, what, refunds, paidBack = [] }: TimelineItem,
  { rebooked = [], exchanges = [] }: OrderView['order'],
): string {
  if ([...rebooked, ...exchanges].some(({ operationId, lostIn }) => lostIn && operationId === id))
    return ordersText.acts['other-date']
  const isDue = what === 'refund' && refunds.some(({ status, dueSince }) => status === 'due' || dueSince)
  if (isDue) return ordersText.returnedAndDue
  const money = what === 'refund' ? refunds : paidBack
  const isDonated = money.length > 0 && money.every(({ method }) => method === 'donation')
  return isDonated ? ordersText.leftAsDonation : (ordersText.what[what] ?? ordersText.otherStep)
}

/** When a till recovers or releases an order automatically, it acts under its own id. */
function whoOf({ what, who, terminalId }: TimelineItem, { hosts = {}, order }: OrderView): string {
  if (order.seller === shopSeller && (who === shopSeller || who === order.sellerName)) return order.sellerName
  const till = hosts[terminalId ?? ''] ?? terminalId
  if (who === terminalId || who === till)
    return what === 'brought-back' ? ordersText.recoveredByItself : ordersText.byItself
  return till && originOf({ terminalId: till }).till ? ordersText.by(who, till) : who
}

function toneOf({ what }: TimelineItem): Tone {
  if (what === 'sold' || what === 'sale') return 'ok'
  if (
    what === 'begun' ||
    what === 'payment-begun' ||
    what === 'payment-refund-due' ||
    what === 'refund-failed'
  )
    return 'warn'
  if (what === 'reserved' || what === 'invoiced' || what === 'reservation-extended') return 'accent'
  return 'neutral'
}

function detailsOf(
  happening: TimelineItem,
  order: OrderView['order'],
  when: (instant: string) => string,
): string[] {
  const { currency } = order
  const { payments, refunds, tickets, said, what, approver, listed, moved = [], paidBack = [] } = happening
  const record = { action: what, detail: said }
  const { from, to } = detailOf(record, 'payment-corrected') ?? {}
  const { fromMinor, toMinor } = detailOf(record, 'tendered-corrected') ?? {}
  const differenceMinor = detailOf(record, 'exchange')?.differenceMinor
  const until = detailOf(record, 'reservation-extended')?.until
  const number = detailOf(record, 'swap')?.with
  const paidBackMinor = detailOf(record, 'paid-back')?.amountMinor
  const changed = detailOf(record, 'reservation-changed')
  const any = detailOf(record, ...orderActionNames) ?? { alone: undefined }
  const word = 'lastWord' in any ? any.lastWord : undefined
  // A refund refers to an event only if that event was cancelled or postponed. Its stored reason is always in English.
  const isCalledOff = detailOf(record, 'refund')?.eventId !== undefined
  const givenUp = order.lines.length === 0 ? detail.hadNoPlace : detail.eventPostponed
  const calledOff = refunds[0]?.postponedEventId ? givenUp : detail.eventCancelled
  const reason =
    ('reason' in any && any.reason) || word?.reason || refunds.find(refund => refund.reason)?.reason
  return [
    tickets !== undefined &&
      (changed?.totalMinor === undefined
        ? detail.tickets(tickets)
        : detail.now(tickets, changed.totalMinor, currency)),
    ...new Set(moved.slice(0, movesNamed).map(one => detail.moved(placeWords(one.from), placeWords(one.to)))),
    ...exchangeLines(happening, order, when),
    ...(listed
      ? [...listed.places.slice(0, movesNamed).map(named), formatMoney(listed.worthMinor, currency)]
      : []),
    ...(happening.change ? changeLines(happening.change, currency, when) : []),
    ...payments
      .filter(isSomething)
      .map(payment =>
        isFailedRefund(payment)
          ? formatMoney(payment.amountMinor, currency)
          : payment.isCreditTakenBack
            ? ordersText.credit.did(payment.amountMinor, currency)
            : detail.money(payment.amountMinor, currency, methodNamed(payment)),
      ),
    ...refunds
      .filter(({ amountMinor, reopens, dueSince }) => amountMinor > 0 && !(reopens && dueSince))
      .map(refund =>
        refund.dueSince
          ? differenceMinor === undefined && formatMoney(refund.amountMinor, currency)
          : refund.status === 'due'
            ? ordersText.isDueBack(refund.amountMinor, currency, dueWay(refund) && methodNamed(refund))
            : detail.money(refund.amountMinor, currency, methodNamed(refund)),
      ),
    ...paidBack.map(back => detail.money(back.amountMinor, currency, methodNamed(back))),
    paidBack.length === 0 && paidBackMinor !== undefined && formatMoney(paidBackMinor, currency),
    from && to && detail.corrected(methodLabel(from), methodLabel(to)),
    fromMinor !== undefined && toMinor !== undefined && detail.tendered(fromMinor, toMinor, currency),
    until && detail.until(when(until)),
    differenceMinor !== undefined && detail.difference(differenceMinor, currency),
    // A swap's record always names the second order, even when shown on that order's own page.
    number !== order.number && number && detail.with(number),
    'insteadOf' in any && any.insteadOf ? detail.afterDeclined : word?.by && detail.word[word.by],
    any.alone && detail.alone(any.alone),
    !isCalledOff && approver && detail.approved(approver),
    reason && detail.reason(isCalledOff ? calledOff : reason),
  ].flatMap(line => line || [])
}

function exchangeLines({ id }: TimelineItem, order: OrderView['order'], when: (instant: string) => string) {
  const exchange = order.exchanges?.find(exchange => exchange.operationId === id)
  if (!exchange) return []
  const inWords = (lines: TicketLine[]) => {
    const performances = new Set(lines.map(line => `${named(line.eventName)}, ${when(line.eventStart)}`))
    const places = lines.length > movesNamed ? [] : new Set(lines.map(placeWords))
    return [detail.tickets(lines.length), ...performances, ...places].join(' · ')
  }
  return [detail.gaveBack(inWords(exchange.from)), detail.got(inWords(takenIn(order, exchange)))]
}

function changeLines(
  { moved, added, moreMinor, depositMinor, also }: FileChange,
  currency: string,
  when: (instant: string) => string,
) {
  const seatWords = (seat: FileChange['moved'][number]['from'], other: typeof seat) =>
    [
      seat.eventName !== other.eventName && seat.eventName,
      seat.eventStart !== other.eventStart && when(seat.eventStart),
      placeWords(seat),
    ]
      .filter(Boolean)
      .join(', ')
  return [
    ...new Set(
      moved
        .slice(0, movesNamed)
        .map(({ from, to }) => detail.moved(seatWords(from, to), seatWords(to, from))),
    ),
    added > 0 && detail.added(added),
    moreMinor !== 0 && detail.difference(moreMinor, currency),
    depositMinor !== undefined && `${ordersText.deposit.name}: ${detail.difference(depositMinor, currency)}`,
    ...also.map(change => change !== 'other' && detail.byFile[change]),
  ]
}
