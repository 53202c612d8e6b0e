import type { KeyboardEvent } from 'react'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { CheckBox } from '../../../ui/check-box'
import { Kbd } from '../../../ui/kbd'
import { seasonsText } from '../../../ui/text/later'
import { usePageKeys } from '../../../ui/use-page-keys'
import { dateName } from '../words'
import type { SeasonTicketDraft } from './use-request'

const text = seasonsText.sale

/** A package's upcoming dates. If the customer can choose dates, each has a checkbox. */
export function Dates({
  pack: { eventIds, choose },
  request,
  setDates,
  refuse,
}: Pick<SeasonTicketDraft, 'request' | 'setDates' | 'refuse'> & { pack: Package }) {
  const timeZone = useTimeZone()
  const byId = useEvents(state => state.byId)
  const events = eventIds
    .flatMap(eventId => byId.get(eventId) ?? [])
    .sort((a, b) => a.start.localeCompare(b.start))
  const chosen = request.eventIds
  const keys = new Map(
    events
      .filter(({ status }) => choose && status === 'on-sale')
      .slice(0, 9)
      .map(({ eventId }, n) => [eventId, `Alt+${n + 1}`]),
  )
  function toggle(eventId: string) {
    if (chosen.includes(eventId)) setDates(chosen.filter(id => id !== eventId))
    else if (chosen.length < (choose ?? 0)) setDates([...chosen, eventId])
    else refuse(text.enoughDates)
  }
  usePageKeys(Object.fromEntries([...keys].map(([eventId, key]) => [key, () => toggle(eventId)])))
  return (
    <section aria-label={text.dates} className="grid gap-1 border-line border-t p-3">
      <h2 className="flex justify-between text-label">
        {text.dates}{' '}
        <span className="font-normal text-ink-soft">{choose && text.chosen(chosen.length, choose)}</span>
      </h2>
      {events.map(event => {
        const { eventId, status } = event
        const name = dateName(event, timeZone)
        if (!choose)
          return (
            <p key={eventId} className={status === 'cancelled' ? 'line-through' : undefined}>
              {name}
            </p>
          )
        return (
          status === 'on-sale' && (
            <div key={eventId} className="flex items-center justify-between gap-1">
              <CheckBox
                label={name}
                onKeyDown={moveAmongBoxes}
                checked={chosen.includes(eventId)}
                disabled={chosen.length >= choose && !chosen.includes(eventId)}
                onChecked={() => toggle(eventId)}
              />
              {keys.has(eventId) && <Kbd>{keys.get(eventId)}</Kbd>}
            </div>
          )
        )
      })}
    </section>
  )
}

/** Within the date list, the arrow keys move between checkboxes. Elsewhere they select the package. */
function moveAmongBoxes(event: KeyboardEvent<HTMLInputElement>): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (!by) return
  event.preventDefault()
  const boxes = [
    ...(event.currentTarget.closest('section')?.querySelectorAll<HTMLElement>('input:enabled') ?? []),
  ]
  boxes[boxes.indexOf(event.currentTarget) + by]?.focus()
}
