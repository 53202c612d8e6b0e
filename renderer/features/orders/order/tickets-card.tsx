import { seatOnPaper } from '#shared/moves/moved-tickets'
import type { NamedPlace, Order, TicketLine } from '#shared/orders/order'
import { isGivenAway, isSamePlace, keptLines } from '#shared/orders/order-rules'
import { allows } from '#shared/orders/steps'
import { inListOrder, ownSeatOn, seasonTicketsIn, seatName, usualSeatOf } from '#shared/seasons/card'
import { withAccess } from '../../../sale/rules/row-seats'
import { seasonNameOf } from '../../../sale/rules/season-name'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { dayAndTime } from '../../../ui/dates'
import { Kbd } from '../../../ui/kbd'
import { Money } from '../../../ui/money'
import { named } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { placeWords } from '../rules/place-words'
import { ticketKey } from '../rules/ticket-key'
import type { TicketSelection } from './use-choice'

const minuteMs = 60_000

interface OrderTicketRow {
  line: TicketLine
  /** What happened to the ticket, if the order no longer has it. */
  gone?: keyof typeof ordersText.gone
}

/** The order's tickets, grouped by event. Tickets still in the order can be ticked for an action. */
export function TicketsCard({ order, choice }: { order: Order; choice: TicketSelection }) {
  const chosen = new Set(choice.tickets.map(ticketKey))
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  const kept = inListOrder(keptLines(order))
  const hasBoxes =
    (allows(order, 'refund') || (allows(order, 'reservation-changed') && !order.invoice)) &&
    kept.length > 0 &&
    !choice.isSingle
  const all = kept.map(ticketKey)
  return (
    <Card
      title={ordersText.ticketsTitle}
      className="shrink-0 overflow-hidden"
      aside={
        hasBoxes && (
          <label className="flex items-center gap-2 text-ink-soft text-meta">
            {ordersText.chosen(chosen.size, kept.length)}
            <input
              type="checkbox"
              aria-label={ordersText.chooseAll}
              checked={chosen.size === kept.length}
              ref={box => {
                if (box) box.indeterminate = chosen.size > 0 && chosen.size < kept.length
              }}
              onChange={() => choice.setTickets(new Set(chosen.size === kept.length ? [] : all))}
              className="size-4 accent-accent-fill"
            />
          </label>
        )
      }
    >
      {hasBoxes && <SeasonChoices {...{ kept, choice }} />}
      {byEvent(ticketsOf(order)).map(({ eventId, eventName, eventStart, tickets }) => (
        <div key={eventId}>
          <h3 className="flex justify-between gap-2 bg-sunken px-4 py-1.5 font-[550] text-ink-soft text-meta">
            <span className="truncate">{named(eventName)}</span>
            <time dateTime={eventStart} className="shrink-0">
              {dayAndTime(eventStart, now, timeZone)}
            </time>
          </h3>
          <ul>
            {tickets.map(({ line, gone }, n) => (
              <TicketRow
                // biome-ignore lint/suspicious/noArrayIndexKey: a place returned and bought again appears twice
                key={`${ticketKey(line)} ${n}`}
                line={line}
                gone={gone}
                priceName={isGivenAway(order, line) ? ordersText.complimentary : named(line.priceName)}
                isOfExchange={
                  order.exchanges?.some(({ to }) => to.some(place => isSamePlace(place, line))) ?? false
                }
                onPaper={gone ? undefined : seatOnPaper(order, line)}
                currency={order.currency}
                hasBoxes={hasBoxes}
                isScanned={
                  choice.isInHand &&
                  ticketKey(line) === (choice.scanned && ticketKey(choice.scanned)) &&
                  !gone
                }
                {...(hasBoxes &&
                  !gone && {
                    chosen: chosen.has(ticketKey(line)),
                    onToggle: () => choice.toggle(ticketKey(line)),
                    digit: kept.indexOf(line) + 1,
                  })}
              />
            ))}
          </ul>
        </div>
      ))}
    </Card>
  )
}

function TicketRow({
  line,
  gone,
  priceName,
  onPaper,
  currency,
  hasBoxes,
  isScanned,
  isOfExchange,
  digit = 10,
  chosen,
  onToggle,
}: {
  line: TicketLine
  gone: OrderTicketRow['gone']
  priceName: string
  /** The seat printed on the customer's ticket, if a move has since changed it. */
  onPaper: NamedPlace | undefined
  currency: string
  hasBoxes: boolean
  isScanned: boolean
  /** The customer chose this place in an exchange, so it is not labelled as a substitute for another. */
  isOfExchange: boolean
  /** The digit key that ticks this ticket. */
  digit?: number
  chosen?: boolean
  onToggle?: () => void
}) {
  const { areaName, placeLabel, ticketName, priceMinor } = line
  const title = placeLabel === areaName ? ticketName : placeLabel
  const own = ownSeatOn(line)
  const about = [
    !isOfExchange && seatName(own) !== seatName(line) && ordersText.insteadOf(placeWords(own)),
    seasonNameOf(line),
    named(areaName),
    line.door && ordersText.door(line.door),
    onPaper ? ordersText.onPaper(placeWords(onPaper)) : title !== ticketName && named(ticketName),
  ]
  const Row = onToggle ? 'label' : 'div'
  return (
    <li className="border-line border-t">
      <Row
        className={classes(
          'grid h-11 items-center gap-x-3 px-4',
          // Reserve a column for checkboxes only if there are any; otherwise prices align with the totals below.
          hasBoxes
            ? 'grid-cols-[minmax(0,1fr)_auto_--spacing(22)_--spacing(21)_--spacing(11)]'
            : 'grid-cols-[minmax(0,1fr)_auto_--spacing(22)_--spacing(21)]',
          onToggle && 'transition-colors hover:bg-hover/60',
        )}
      >
        <span className={classes('min-w-0', gone && 'text-ink-faint line-through')}>
          <span className="block truncate text-label leading-4.25">{withAccess(named(title), [line])}</span>
          <span className="block truncate text-ink-faint text-meta leading-3.75">
            {about.filter(Boolean).join(' · ')}
          </span>
        </span>
        {gone ? (
          <Tag>{ordersText.gone[gone]}</Tag>
        ) : isScanned ? (
          <Tag tone="accent">{ordersText.scanned}</Tag>
        ) : (
          <span />
        )}
        <span className="wrap-anywhere line-clamp-2 text-ink-soft text-meta leading-3.75">{priceName}</span>
        <span className={classes('text-right text-label', gone && 'text-ink-faint line-through')}>
          <Money minor={priceMinor} currency={currency} />
        </span>
        {onToggle && (
          <span className="flex items-center justify-end gap-1.5">
            {digit < 10 && (
              <span aria-hidden>
                <Kbd>{String(digit)}</Kbd>
              </span>
            )}
            <input
              type="checkbox"
              aria-label={ordersText.choose(`${named(title)}, ${priceName}`)}
              checked={chosen ?? false}
              onChange={onToggle}
              className="size-4 accent-accent-fill"
            />
          </span>
        )}
      </Row>
    </li>
  )
}

/** The tickets still in the order, followed by the removed ones and what happened to each. */
function ticketsOf(order: Order): OrderTicketRow[] {
  const kept = inListOrder(keptLines(order))
  const wasLetGo = order.status === 'released'
  const gone = order.lines.filter(line => !kept.includes(line))
  return [
    ...kept.map(line => ({ line })),
    ...gone.map(line => ({ line, gone: wasLetGo ? ('let-go' as const) : ('refunded' as const) })),
    ...(order.exchanges ?? []).flatMap(({ from }) =>
      from
        .filter(line => !order.lines.some(candidate => isSamePlace(candidate, line)))
        .map(line => ({ line, gone: 'exchanged' as const })),
    ),
    ...(order.cancelled ?? []).flatMap(({ lines }) =>
      lines.map(line => ({ line, gone: 'cancelled' as const })),
    ),
  ]
}

function byEvent(tickets: readonly OrderTicketRow[]) {
  const events = new Map<
    string,
    { eventId: string; eventName: string; eventStart: string; tickets: OrderTicketRow[] }
  >()
  for (const ticket of tickets) {
    const { eventId, eventName, eventStart } = ticket.line
    const event = events.get(eventId) ?? { eventId, eventName, eventStart, tickets: [] }
    events.set(eventId, event)
    event.tickets.push(ticket)
  }
  return [...events.values()]
}

/** If an order has tickets for several people, shows a button for each season ticket, which ticks all of its dates. */
function SeasonChoices({ kept, choice }: { kept: readonly TicketLine[]; choice: TicketSelection }) {
  const tickets = seasonTicketsIn(kept).filter(dates => dates.length < kept.length)
  if (tickets.length === 0) return null
  function toggle(dates: readonly TicketLine[]) {
    const others = choice.tickets.filter(line => !dates.includes(line))
    const isChosen = dates.every(line => choice.tickets.includes(line))
    choice.setTickets(new Set([...others, ...(isChosen ? [] : dates)].map(ticketKey)))
    // The next Enter should go to the action.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
  }
  return (
    <div className="flex flex-wrap gap-1.5 px-4 py-2">
      {tickets.map(dates => (
        <Button key={dates[0].season?.holderId} size="small" onClick={() => toggle(dates)}>
          {ordersText.allDatesOf(named((usualSeatOf(dates) ?? dates[0]).placeLabel))}
        </Button>
      ))}
    </div>
  )
}
