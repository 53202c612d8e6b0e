import type { EventSummary } from '#shared/events/contract'
import { EveningFigure } from '../../ui/evening-figure'
import { formatMoney } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { owedOf, stillToRing } from './lists'
import { useConcerned } from './use-concerned'

const text = laterText.cancellingText
const againMs = 20_000

/** Only a cancelled or postponed performance has figures to show, so the terminal is not queried for other performances. */
export function CancellingSummary({ event }: { event: EventSummary }) {
  return event.status === 'cancelled' || event.postponedFrom ? (
    <StillDue event={event} />
  ) : (
    <EveningFigure>{text.title}</EveningFigure>
  )
}

function StillDue({ event: { eventId, currency, start } }: { event: EventSummary }) {
  const { answer, state } = useConcerned(eventId, againMs)
  const isAhead = useNow(againMs) < Date.parse(start)
  if (!answer || state.status === 'failed') return <EveningFigure />
  const { orders: owed, openMinor, cashMinor } = owedOf(answer)
  const toRing = isAhead ? stillToRing(answer) : 0
  const due = owed > 0 && text.summary.due(formatMoney(openMinor, currency), formatMoney(cashMinor, currency))
  return (
    <EveningFigure value={toRing || owed} isDue={toRing + owed > 0}>
      {toRing > 0 ? [text.summary.toRing, due].filter(Boolean).join('; ') : due || text.summary.settled}
    </EveningFigure>
  )
}
