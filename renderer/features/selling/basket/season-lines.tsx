import { useLocation } from 'wouter'
import { type TicketLine, ticketsMinor } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { seasonTicketsIn, seatName, usualSeatOf } from '#shared/seasons/card'
import { places, useTill } from '../../../sale/page-till'
import { isNumbered, seatNumber } from '../../../sale/rules/bill'
import { seasonNameOf } from '../../../sale/rules/season-name'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { shortDay } from '../../../ui/dates'
import { orderPath } from '../../../ui/paths'
import { named } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { useDesk } from '../desk'
import { whereInWords } from '../seating/seating-words'
import { Line } from './line'

const text = seasonsText.sale

/** Warns if the customer already has a reservation, such as a renewal, for a package that is in the basket. */
function OpenRenewals({ lines }: { lines: readonly TicketLine[] }) {
  const [, navigate] = useLocation()
  const { username, name = '' } = useTill(state => state.buyer) ?? {}
  const { answer } = useRead(
    async () =>
      username ? { username, ...(await terminal.orders.find({ of: { by: 'buyer', username } })) } : undefined,
    username,
  )
  const open = answer?.rows.find(
    ({ status, seasons }) =>
      status === 'reserved' &&
      seasons?.some(candidate => lines.some(({ season }) => season?.name === candidate.name)),
  )
  if (!open || answer?.username !== username) return null
  return (
    <div className="p-2">
      <Callout tone="warn" title={text.hasReservation(name)}>
        <Button size="small" onClick={() => navigate(orderPath(open.orderId))}>
          {text.openReservation(open.number)}
        </Button>
      </Callout>
    </div>
  )
}

/** The heading lists up to this many dates, so that the cashier can read them back. */
const namedDates = 6

/** A line for each season ticket, under the name of its package. */
export function SeasonLines({ lines, currency }: { lines: TicketLine[]; currency: string }) {
  const tickets = seasonTicketsIn(lines)
  const timeZone = useTimeZone()
  const headingOf = (dates: SeasonTicketLines) =>
    `${seasonNameOf(dates[0])} · ${dates.length > namedDates ? seasonsText.fixed(dates.length) : dates.map(date => shortDay(date.eventStart, timeZone)).join(', ')}`
  const packages = [...new Set(tickets.map(headingOf))].map(heading => (
    <div key={heading}>
      <h3 className="wrap-anywhere border-line border-y bg-sunken px-4 py-0.5 font-[550] text-ink-soft text-meta">
        {heading}
      </h3>
      <ul className="divide-y divide-line">
        {tickets
          .filter(dates => headingOf(dates) === heading)
          .map(dates => (
            <SeasonLine key={dates[0].season?.holderId} {...{ dates, currency }} />
          ))}
      </ul>
    </div>
  ))
  return (
    <>
      <OpenRenewals lines={lines} />
      {packages}
    </>
  )
}

type SeasonTicketLines = [TicketLine, ...TicketLine[]]

function SeasonLine({ dates, currency }: { dates: SeasonTicketLines; currency: string }) {
  const timeZone = useTimeZone()
  const usual = usualSeatOf(dates) ?? dates[0]
  const isChosen = useDesk(({ line }) => line !== undefined && dates.some(date => isSamePlace(date, line)))
  const price = named(usual.season?.priceName ?? usual.priceName)
  return (
    <>
      <Line
        tile={isNumbered(usual) ? seatNumber(usual) : '1×'}
        tileLook="bg-seat-ours text-on-seat-ours"
        title={named(usual.placeLabel)}
        detail={`${usual.repriced?.reason ?? price} · ${whereInWords(usual)}`}
        name={`${seasonNameOf(usual)}, ${named(usual.placeLabel)}, ${price}`}
        totalMinor={ticketsMinor(dates)}
        isGoing={false}
        onRemove={() => void places.drop(dates)}
        {...{ currency, isChosen }}
      />
      {dates
        .filter(date => seatName(date) !== seatName(usual))
        .map(date => (
          <li key={date.eventId} className="py-0.5 pr-2 pl-12 text-meta text-warn">
            {seasonsText.sale.oddNight(
              shortDay(date.eventStart, timeZone),
              `${named(date.placeLabel)} · ${whereInWords(date)}`,
            )}
          </li>
        ))}
    </>
  )
}
