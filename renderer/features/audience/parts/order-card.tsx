import type { ReactNode } from 'react'
import type { GuestOrder, GuestTicket } from '#shared/audience/contract'
import { seatOf } from '#shared/halls/place-label'
import { classes } from '../../../ui/classes'
import { QrCode } from '../../../ui/qr-code'
import { useWelcome } from '../state/visit'
import { momentOf, money, named, text } from '../words'
import { cardLook } from './controls'

export const placeKey = ({ eventId, areaId, slot }: GuestTicket) => `${eventId} ${areaId} ${slot}`

/** `Stalls · Row F, seat 9`, or the name of a standing ticket. */
export const placeOf = ({ areaName, placeLabel, ticketName }: GuestTicket): string =>
  seatOf(placeLabel) ? `${named(areaName)} · ${named(placeLabel)}` : named(ticketName)

/** Tickets under the names of their events. */
export function ByEvent(props: { lines: GuestTicket[]; children: (line: GuestTicket) => ReactNode }) {
  const { lines, children } = props
  const firsts = lines.filter(line => lines.find(({ eventId }) => eventId === line.eventId) === line)
  return firsts.map(({ eventId, eventName, eventStart }) => (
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

interface OrderCardProps {
  order: GuestOrder
  /** The guest goes on at the counter, which needs the order's number and not its code. */
  isForCounter?: boolean
  children?: ReactNode
}

/** An order with its tickets, and the code that collects it. */
export function OrderCard({ order, isForCounter = false, children }: OrderCardProps) {
  const { number, code, status, reservedUntil, lines, totalMinor, currency } = order
  const isOpen = status === 'reserved' || status === 'sold'
  const isOwnScreen = useWelcome().at === 'network'
  return (
    <article aria-label={text.order.title(number)} className={classes(cardLook, 'grid gap-3 p-4 text-left')}>
      <p className="flex flex-wrap justify-between gap-x-3">
        <strong className="text-accent text-tender">
          {status === 'reserved' && reservedUntil
            ? text.order.until(momentOf(reservedUntil))
            : text.order.states[status]}
        </strong>
        {!isForCounter && <span className="text-ink-soft">{text.order.title(number)}</span>}
      </p>
      {(isOpen || isForCounter) && (
        <div className="grid justify-items-center gap-1 rounded-control bg-accent-soft p-3">
          {isOwnScreen && <QrCode code={code} />}
          <p className="text-center">
            {isForCounter ? text.collect.number : text.order.code}{' '}
            <strong className="block select-text font-mono text-title">{isForCounter ? number : code}</strong>
          </p>
        </div>
      )}
      <ByEvent lines={lines}>
        {line => (
          <span className="grid grid-cols-[1fr_auto] gap-x-3 text-ink-soft">
            <bdi className="col-span-2 text-left text-ink">{placeOf(line)}</bdi>{' '}
            <bdi className="text-left">{named(line.priceName)}</bdi>
            <span className="figures">{money(line.priceMinor, currency)}</span>
          </span>
        )}
      </ByEvent>
      <p className="flex justify-between border-line border-t pt-2 text-tender">
        {text.basket.total} <span className="figures">{money(totalMinor, currency)}</span>
      </p>
      {children}
    </article>
  )
}
