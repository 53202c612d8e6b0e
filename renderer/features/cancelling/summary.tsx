import type { EventSummary } from '#shared/events/contract'
import { EveningFigure } from '../../ui/evening-figure'
import { formatMoney } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { sumsOf } from './lists'
import { useConcerned } from './use-concerned'

const text = laterText.cancellingText
const againMs = 20_000

/** Only a cancelled performance has something to count, so no other asks the terminal. */
export function CancellingSummary({ event }: { event: EventSummary }) {
  return event.status === 'cancelled' ? (
    <StillDue event={event} />
  ) : (
    <EveningFigure>{text.title}</EveningFigure>
  )
}

function StillDue({ event: { eventId, currency } }: { event: EventSummary }) {
  const { answer, state } = useConcerned(eventId, againMs)
  if (!answer || state.status === 'failed') return <EveningFigure />
  const { openMinor, cashMinor } = sumsOf(answer)
  const owed = answer.parties.filter(party => party.money.some(own => own.state !== 'paid')).length
  return (
    <EveningFigure value={owed} isDue={owed > 0}>
      {owed > 0
        ? text.summary.due(formatMoney(openMinor, currency), formatMoney(cashMinor, currency))
        : text.summary.settled}
    </EveningFigure>
  )
}
