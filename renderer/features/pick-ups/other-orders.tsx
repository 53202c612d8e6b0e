import { Link } from 'wouter'
import type { OrderRow } from '#shared/orders/find-orders'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { dayAndTime, venueNow } from '../../ui/dates'
import { orderPath } from '../../ui/paths'
import { refundedOf, StatusTag } from '../../ui/status-tag'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'

const text = laterText.pickUpsText
const mostShown = 5

async function find(typed: string) {
  if (typed.length < 3) return { typed, rows: [] }
  return { typed, ...(await terminal.orders.find({ of: { by: 'text', text: typed.slice(0, 400) } })) }
}

interface OtherOrdersProps {
  eventId: string
  typed: string
  /** Names on the list that sound like the typed one. */
  alike: readonly string[]
  onName(name: string): void
}

/**
 * Helps to find a customer who is not on the list. Shows similar-sounding names, and the customer's orders that were
 * released, were refunded or are for another performance.
 */
export function OtherOrders({ eventId, typed, alike, onName }: OtherOrdersProps) {
  const timeZone = useTimeZone()
  const { answer } = useRead(() => find(typed), typed)
  const ownOf = ({ events }: OrderRow) => events.find(event => event.eventId === eventId)
  const rows = (answer?.typed === typed ? answer.rows : [])
    .filter(row => row.matched !== 'seat' || ownOf(row))
    .toSorted((one, other) => Number(!ownOf(one)) - Number(!ownOf(other)))
    .slice(0, mostShown)
  return (
    <div className="grid content-start gap-1 overflow-y-auto px-4 py-6">
      <p className="mb-1 text-ink-soft">{rows.length > 0 ? text.otherOrders : text.noMatch}</p>
      {rows.map(row => {
        const event = ownOf(row) ?? row.events[0]
        return (
          <Link
            key={row.orderId}
            data-found
            href={orderPath(row.orderId)}
            className="-mx-2 flex min-h-9 items-center gap-3 rounded-control px-2 hover:bg-hover"
          >
            <bdi className="text-accent text-label">{row.customerName ?? row.buyer?.name ?? row.number}</bdi>
            <span className="truncate text-ink-soft">
              {event && `${named(event.eventName)} · ${dayAndTime(event.eventStart, venueNow(), timeZone)}`}
            </span>
            <StatusTag status={row.status} invoiced={row.isInvoiced} refunded={refundedOf(row)} />
          </Link>
        )
      })}
      {alike.length > 0 && <p className="mt-2 text-ink-soft">{text.soundAlike}</p>}
      {alike.slice(0, mostShown).map(name => (
        <button
          key={name}
          type="button"
          data-found
          onMouseDown={press => press.preventDefault()}
          onClick={() => onName(name)}
          className="-mx-2 min-h-9 rounded-control px-2 text-left text-accent text-label hover:bg-hover"
        >
          <bdi>{name}</bdi>
        </button>
      ))}
    </div>
  )
}
