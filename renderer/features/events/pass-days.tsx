import { useTimeZone } from '../../stores/terminal'
import { Card } from '../../ui/card'
import { Chip } from '../../ui/chip'
import { shortDay } from '../../ui/dates'
import { eventsText } from '../../ui/text/later'
import { daysOf, type EventDraft, type TicketDraft } from './draft'
import type { EventProblems } from './problems'

const text = eventsText.passes

/** Selects the festival days on which each ticket type is valid. */
export function PassDays({
  draft,
  problems,
  onDraft,
}: {
  draft: EventDraft
  problems: EventProblems
  onDraft(draft: EventDraft): void
}) {
  const timeZone = useTimeZone()
  // Include the days that the event had before it was moved, so that the user can deselect them.
  const days = [
    ...new Set([...daysOf(draft.details, timeZone), ...draft.tickets.flatMap(({ validOn = [] }) => validOn)]),
  ].sort()
  if (days.length === 0) return null
  const toggle = (ticket: TicketDraft, day: string) => {
    const chosen = days.filter(
      candidate => (candidate === day) !== (ticket.validOn ?? []).includes(candidate),
    )
    const validOn = chosen.length > 0 ? chosen : undefined
    onDraft({
      ...draft,
      tickets: draft.tickets.map(candidate => (candidate === ticket ? { ...candidate, validOn } : candidate)),
    })
  }
  return (
    <Card title={text.title}>
      <div className="grid gap-3 p-4">
        <p className="text-ink-soft">{text.hint}</p>
        {draft.tickets.map(ticket => (
          <fieldset key={ticket.type} className="flex flex-wrap gap-1.5">
            <legend className="mb-1 text-label">{ticket.name}</legend>
            {days.map(day => (
              <Chip
                key={day}
                pressed={ticket.validOn?.includes(day) ?? false}
                onClick={() => toggle(ticket, day)}
              >
                {shortDay(day, timeZone)}
              </Chip>
            ))}
          </fieldset>
        ))}
        {problems.end === eventsText.problems.passDays && (
          <p className="text-danger text-meta">{problems.end}</p>
        )}
      </div>
    </Card>
  )
}
