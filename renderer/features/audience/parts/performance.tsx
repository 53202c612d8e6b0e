import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import type { CustomerOrder, CustomerPerformance, CustomerTicket } from '#shared/audience/contract'
import { classes } from '../../../ui/classes'
import { QrCode } from '../../../ui/qr-code'
import { momentOf, money, named, text, timeOf } from '../words'
import { Key } from './controls'
import { placeKey, placeOf } from './tickets'

const joined = (parts: (string | false | undefined)[], by: string) =>
  [...new Set(parts)].filter(Boolean).join(by)

/** One performance in an order, with its time, location, status and tickets. */
export function Performance({
  order,
  performance,
}: {
  order: CustomerOrder
  performance: CustomerPerformance
}) {
  const { eventId, name, start, doors, place, state, movedFrom, reason, mayGiveUp } = performance
  const lines = order.lines.filter(line => line.eventId === eventId)
  const gone = order.goneLines.filter(line => line.eventId === eventId)
  const isAhead = state === 'coming' && lines.length > 0
  const isReseated = lines.some(line => line.hasMoved)
  const say = text.order
  return (
    <div className="grid gap-2">
      <div>
        <h2 className="text-title">
          <bdi>{named(name)}</bdi>
        </h2>
        <p className="font-medium">
          {joined([momentOf(start), isAhead && doors && text.event.doors(timeOf(doors))], ' · ')}
        </p>
        {isAhead && place && (
          <bdi className="block select-text text-ink-soft text-meta">
            {joined([named(place.name), place.houseName], ', ')}{' '}
            <span className="block">{place.addressLine}</span>
          </bdi>
        )}
      </div>
      {state === 'cancelled' && <p className="font-semibold text-danger">{say.eventCancelled}</p>}
      {isAhead && movedFrom && (
        <p className="rounded-control bg-warn-soft p-3">
          <strong>{say.moved(momentOf(movedFrom))}</strong> {!isReseated && say.staysValid}{' '}
          {mayGiveUp && say.mayGiveUp}
        </p>
      )}
      {reason && (state === 'cancelled' || (isAhead && movedFrom)) && <bdi>{reason}</bdi>}
      {isAhead && isReseated && <p className="rounded-control bg-warn-soft p-3">{say.newSeats}</p>}
      <DoorTickets tickets={lines.filter(line => line.doorCode)} />
      <ul className="grid gap-1">
        {lines.map(line => (
          <Row key={placeKey(line)} line={line} currency={order.currency} />
        ))}
        {gone.map(line => (
          <Row key={placeKey(line)} line={line} currency={order.currency} isGone />
        ))}
      </ul>
    </div>
  )
}

function Row({ line, currency, isGone }: { line: CustomerTicket; currency: string; isGone?: boolean }) {
  return (
    <li className="grid grid-cols-[1fr_auto] gap-x-3 text-ink-soft">
      <bdi className={classes('col-span-2 text-left', isGone ? 'line-through' : 'text-ink')}>
        {placeOf(line)}
      </bdi>{' '}
      <bdi className="text-left">{isGone ? text.order.gone : named(line.priceName)}</bdi>
      <span className="figures">{money(line.priceMinor, currency)}</span>
    </li>
  )
}

/** Shows one code at a time, so that the door scanner cannot read the wrong one. */
function DoorTickets({ tickets }: { tickets: CustomerOrder['lines'] }) {
  const [wanted, show] = useState(0)
  const last = tickets.length - 1
  const at = Math.min(wanted, last)
  const ticket = tickets[at]
  if (!ticket?.doorCode) return null
  const say = text.order
  return (
    <div className="grid justify-items-center gap-2 rounded-control bg-accent-soft p-3 text-center">
      <QrCode code={ticket.doorCode} size="w-full max-w-48" />
      <p aria-live="polite">
        <bdi className="block text-tender">{placeOf(ticket)}</bdi>{' '}
        <bdi>{joined([named(ticket.priceName), ticket.door && named(ticket.door)], ' · ')}</bdi>
      </p>
      {last > 0 && (
        <div className="flex w-full items-center justify-between font-medium">
          <Key icon={ChevronLeft} aria-label={say.previous} isOff={at === 0} onClick={() => show(at - 1)} />
          {say.ticketOf(at + 1, tickets.length)}
          <Key icon={ChevronRight} aria-label={say.next} isOff={at === last} onClick={() => show(at + 1)} />
        </div>
      )}
      <p className="text-ink-soft text-meta">{say.showAtDoor}</p>
    </div>
  )
}
