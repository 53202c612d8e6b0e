import { Clock } from 'lucide-react'
import { whyNotOnSale } from '#shared/events/event'
import type { InventoryFacts } from '../../../stores/inventory'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { dayAndTime, timeOfDay } from '../../../ui/dates'
import { counterText } from '../../../ui/text'
import { nextPerformance } from '../events/next-performance'
import { openNextPerformance } from '../keys/commands'
import { keyOf } from '../keys/keys'

/** Until the first ticket is added, warns that the performance has begun and offers the next performance. */
export function BegunLine({
  inventory: { event, ticketTypes },
  now,
}: {
  inventory: InventoryFacts
  now: number
}) {
  const timeZone = useTimeZone()
  const next = nextPerformance(now)
  const { begun } = counterText
  const minutes = Math.floor((now - Date.parse(event.start)) / 60_000)
  const isSelling = ticketTypes.some(type => !whyNotOnSale(event, type, now, timeZone))
  return (
    <div
      role="status"
      className="flex h-9 shrink-0 items-center gap-2 border-warn-line border-t bg-warn-soft px-3 text-meta"
    >
      <Clock size={16} aria-hidden className="shrink-0 text-warn" />
      <p className="min-w-0 grow truncate">
        <strong className="font-semibold text-warn">
          {minutes < 24 * 60
            ? begun.since(timeOfDay(event.start, timeZone), minutes)
            : begun.on(dayAndTime(event.start, now, timeZone))}
        </strong>{' '}
        {isSelling ? begun.allTheSame : `${counterText.whyNot.ended}.`}
      </p>
      {next && (
        <Button size="small" keys={keyOf('next')} onClick={openNextPerformance} className="max-w-80">
          <span className="truncate">
            {begun.next(
              next.name === event.name ? undefined : next.name,
              dayAndTime(next.start, now, timeZone),
            )}
          </span>
        </Button>
      )}
    </div>
  )
}
