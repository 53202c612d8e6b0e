import type { EventSummary } from '#shared/events/contract'
import { isAwaited, isOverdue, isToPay, isToPrint } from '#shared/pick-ups/pick-up'
import { EveningFigure } from '../../ui/evening-figure'
import { laterText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { usePickUps } from './use-list'

const text = laterText.pickUpsText.summary
/** The envelopes should be ready this long before the performance starts. */
const readyMs = 2 * 3_600_000

export function PickUpsSummary({ event }: { event: EventSummary }) {
  const { value, failure } = usePickUps(event.eventId)
  const now = useNow(30_000)
  if (!value || failure) return <EveningFigure />
  const rows = value.rows.filter(isAwaited)
  const toPay = rows.filter(isToPay).length
  const overdue = rows.filter(row => isOverdue(row, now)).length
  const toPrint = rows.filter(isToPrint).length
  const toStartMs = Date.parse(event.start) - now
  const next = [
    toPay && text.toPay(toPay),
    overdue && text.overdue(overdue),
    toPrint && text.toPrint(toPrint),
  ]
  return (
    <EveningFigure
      value={rows.length}
      isDue={overdue > 0 || (toPrint > 0 && toStartMs > 0 && toStartMs < readyMs)}
    >
      {next.filter(Boolean).join(', ') || (rows.length > 0 ? text.ready : text.none)}
    </EveningFigure>
  )
}
