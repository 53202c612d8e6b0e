import { CalendarPlus } from 'lucide-react'
import type { CustomerOrder, CustomerPerformance, CustomerTicket } from '#shared/audience/contract'
import { QrCode } from '../../../ui/qr-code'
import { Amount, Button, cardLook, Notice } from '../parts/controls'
import { shop } from '../state/client'
import { tell } from '../state/visit'
import { momentOf, money, named, placeOf, text, timeOf, words } from '../words'
import { download } from './download'

const keyOf = ({ areaId, slot }: CustomerTicket) => `${areaId} ${slot}`
const joined = (parts: (string | undefined)[], by: string) => [...new Set(parts)].filter(Boolean).join(by)

/** One performance of an order: when and where it is, what has changed, and its tickets. */
export function OrderedPerformance({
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
  const { order: say, event } = words.guestText
  return (
    <section className={`${cardLook} grid gap-3 p-4`}>
      <div>
        <h2 className="text-title">
          <bdi>{named(name)}</bdi>
        </h2>
        <p className="font-medium">{joined([momentOf(start), doors && event.doors(timeOf(doors))], ' · ')}</p>
        {place && (
          <bdi className="text-ink-soft">
            {joined([named(place.name), place.houseName, place.addressLine], ', ')}
          </bdi>
        )}
      </div>
      {state === 'cancelled' && <Notice tone="danger" what={say.eventCancelled} next={reason} />}
      {isAhead && movedFrom && (
        <Notice
          tone="warn"
          what={say.moved(momentOf(movedFrom))}
          next={joined([reason, say.staysValid, mayGiveUp ? say.mayGiveUp : ''], ' ')}
        />
      )}
      {isAhead && lines.some(line => line.hasMoved) && <Notice tone="warn" what={say.newSeats} />}
      <ul className="grid gap-3 sm:grid-cols-2">
        {lines.map(line =>
          line.doorCode ? (
            <li
              key={keyOf(line)}
              className="grid content-start justify-items-center gap-1 rounded-control border border-accent-line border-dashed bg-accent-soft p-4 text-center"
            >
              <div role="img" aria-label={say.showAtDoor} className="mb-2">
                <QrCode code={line.doorCode} size="size-44" />
              </div>
              <bdi className="text-tender">{placeOf(line)}</bdi>
              <bdi>
                {joined(
                  [
                    named(line.priceName),
                    money(line.priceMinor, order.currency),
                    line.door && named(line.door),
                  ],
                  ' · ',
                )}
              </bdi>
            </li>
          ) : (
            <li key={keyOf(line)} className="col-span-full">
              <Amount label={`${placeOf(line)} · ${named(line.priceName)}`}>
                {money(line.priceMinor, order.currency)}
              </Amount>
            </li>
          ),
        )}
        {gone.map(line => (
          <li key={keyOf(line)} className="col-span-full text-ink-soft">
            <s>{placeOf(line)}</s> · {say.gone}
          </li>
        ))}
      </ul>
      {isAhead && order.status === 'sold' && (
        <Button
          icon={CalendarPlus}
          onClick={() =>
            shop
              .calendar({ eventId })
              .then(file => download(file.text, 'text/calendar', `${named(name)}.ics`), tell)
          }
        >
          {text.order.calendar}
        </Button>
      )}
    </section>
  )
}
