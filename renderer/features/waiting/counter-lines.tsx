import { Link } from 'wouter'
import type { ListFigures } from '#shared/waiting/contract'
import { useEvent } from '../../stores/events'
import { useTimeZone } from '../../stores/terminal'
import { shortDay, timeOfDay } from '../../ui/dates'
import { tonightPath } from '../../ui/paths'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { needsNotice, useFigures } from './figures'

const text = laterText.waitingText

const doorsMs = ({ foyer }: ListFigures) => Date.parse(foyer?.from ?? '')
const bySoonestDoors = (one: ListFigures, other: ListFigures) => doorsMs(one) - doorsMs(other) || 0

/** Seats can be returned for any date, so every counter shows which waiting-list customers to call. */
export function CounterLines() {
  const { lists = [] } = useFigures()
  return (
    <ul aria-label={text.title} aria-live="polite" className="max-h-28 shrink-0 overflow-y-auto">
      {lists
        .filter(needsNotice)
        .sort(bySoonestDoors)
        .map(list => (
          <Line key={list.eventId} list={list} />
        ))}
    </ul>
  )
}

function Line({ list: { eventId, toCall, toCallOut = 0, bypass } }: { list: ListFigures }) {
  const event = useEvent(eventId)
  const timeZone = useTimeZone()
  const due = [toCall > 0 && text.toCall(toCall), toCallOut > 0 && text.toCallOut(toCallOut)].filter(Boolean)
  if (!event) return null
  return (
    <li className="border-warn-line border-t bg-warn-soft">
      <Link
        href={tonightPath(eventId, 'waiting')}
        className="block px-3 py-1.5 -outline-offset-2 hover:underline"
      >
        <span className="block text-label text-warn">
          {bypass
            ? text.bypass.running(bypass.terminalId, timeOfDay(bypass.until, timeZone))
            : `${text.title}: ${due.join(', ')}`}
        </span>
        <span className="block truncate text-ink-soft text-meta">
          {shortDay(event.start, timeZone)} · {named(event.name)}
        </span>
      </Link>
    </li>
  )
}
