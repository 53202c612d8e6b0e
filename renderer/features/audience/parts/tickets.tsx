import type { ReactNode } from 'react'
import type { CustomerTicket } from '#shared/audience/contract'
import { seatOf } from '#shared/halls/place-label'
import { momentOf, named } from '../words'

export const placeKey = ({ eventId, areaId, slot }: CustomerTicket) => `${eventId} ${areaId} ${slot}`

/** `Stalls · Row F, seat 9`, or the name of a standing ticket. */
export const placeOf = ({ areaName, placeLabel, ticketName }: CustomerTicket): string =>
  seatOf(placeLabel) ? `${named(areaName)} · ${named(placeLabel)}` : named(ticketName)

/** The first ticket for each event. */
export const firstsOf = (lines: readonly CustomerTicket[]) =>
  lines.filter(line => lines.find(({ eventId }) => eventId === line.eventId) === line)

/** Tickets grouped by event. */
export function ByEvent(props: { lines: CustomerTicket[]; children: (line: CustomerTicket) => ReactNode }) {
  const { lines, children } = props
  return firstsOf(lines).map(({ eventId, eventName, eventStart }) => (
    <div key={eventId} className="grid gap-1">
      <p>
        <bdi className="font-semibold">{named(eventName)}</bdi>{' '}
        <span className="inline-block text-ink-soft">{momentOf(eventStart)}</span>
      </p>
      <ul className="grid gap-1">
        {lines
          .filter(line => line.eventId === eventId)
          .map(line => (
            <li key={placeKey(line)}>{children(line)}</li>
          ))}
      </ul>
    </div>
  ))
}
