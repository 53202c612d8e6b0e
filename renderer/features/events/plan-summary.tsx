import type { PlanChoice } from '#shared/events/make-events'
import { eventsText } from '../../ui/text/later'

const text = eventsText.plan
const sectionsShown = 4

/** Shows an event's hall, layout and version, with a summary of its seats. */
export function PlanSummary({ plan }: { plan: PlanChoice }) {
  const { hallName, layoutName, version, sections, heldBack } = plan
  const shown = sections.length > sectionsShown + 1 ? sections.slice(0, sectionsShown) : sections
  const facts = [
    ...shown.map(({ name, seats }) => eventsText.areas.section(name, seats)),
    ...(shown === sections ? [] : [text.more(sections.length - shown.length)]),
    ...(heldBack > 0 ? [text.heldBack(heldBack)] : []),
  ]
  return (
    <div className="min-w-0 break-words">
      <p className="text-label">{text.name(hallName, layoutName, version)}</p>
      <p className="text-ink-soft">{facts.join(' · ')}</p>
    </div>
  )
}
