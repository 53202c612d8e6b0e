import { useCallback } from 'react'
import { placeCount } from '#shared/events/place-count'
import { saleStateOf } from '#shared/events/sale-state'
import { slotState } from '#shared/selling/occupancy'
import { placesIn } from '../../../sale/rules/area-counts'
import { areasNow, type InventoryFacts, useInventory } from '../../../stores/inventory'
import { useTimeZone } from '../../../stores/terminal'
import { useStaleSince } from '../../../stores/use-selling'
import { clockTime, dayAndTime, shortDay, timeOfDay } from '../../../ui/dates'
import { LiveText } from '../../../ui/live-text'
import { counterText, named } from '../../../ui/text'
import { useNow } from '../../../ui/use-now'
import { PerformanceDate } from './performance-date'
import { availabilityNow } from './use-availability'

const minuteMs = 60_000

/** The event being sold: its name, time, location and occupancy. */
export function EventHead({ inventory: { event, ticketTypes } }: { inventory: InventoryFacts }) {
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  const staleSince = useStaleSince()
  const left = useCallback(() => counterText.left(availabilityNow(ticketTypes)), [ticketTypes])
  const about = [
    event.end && counterText.until(dayAndTime(event.end, now, timeZone)),
    event.doors && counterText.doors(timeOfDay(event.doors, timeZone)),
    named(event.location),
    event.presenter,
  ]
  return (
    <header className="flex h-15 low:h-12 shrink-0 items-center gap-4 border-line border-b bg-surface px-4">
      <div className="min-w-0 grow" title={event.description}>
        <h1 className="truncate text-title">{named(event.name)}</h1>
        <p className="flex items-center gap-2 text-label">
          <PerformanceDate start={event.start} end={event.end} />{' '}
          <span className="truncate font-normal text-ink-faint text-meta">
            {about.filter(Boolean).join(' · ')}
          </span>
        </p>
      </div>
      <div className="shrink-0 text-right">
        {event.salesFrom && saleStateOf(event, now) === 'not-yet' ? (
          <p className="text-panel text-warn">
            {counterText.saleBegins(
              shortDay(event.salesFrom, timeZone),
              timeOfDay(event.salesFrom, timeZone),
            )}
          </p>
        ) : event.status === 'on-sale' ? (
          <p className="text-panel">
            <LiveText follow={useInventory.subscribe} text={left} />
          </p>
        ) : (
          <p className="text-danger text-panel">{counterText.eventStatus[event.status]}</p>
        )}
        <p className="text-ink-faint text-meta">
          {staleSince === undefined ? (
            <LiveText follow={useInventory.subscribe} text={sold} />
          ) : (
            counterText.asOf(clockTime(staleSince, timeZone))
          )}
        </p>
      </div>
    </header>
  )
}

function sold(): string {
  const areas = areasNow()
  const capacity = areas.reduce((sum, { area }) => sum + placeCount(area), 0)
  return counterText.sold(placesIn(areas, slotState.sold), capacity)
}
