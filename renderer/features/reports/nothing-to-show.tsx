import { CalendarSearch } from 'lucide-react'
import { useLocation } from 'wouter'
import { Button } from '../../ui/button'
import { reportPeriodText, reportsText } from '../../ui/text/later'
import { addressOf, type ReportSelection } from './rules/asked'
import type { NamedPeriod, ReportPeriod } from './rules/days'

const text = reportsText.empty

/** Explains why a report is empty, and suggests a period that may have data. */
export function NothingToShow(props: {
  asked: ReportSelection
  period: ReportPeriod
  isOfNow: boolean
  /** The message for a report whose rows are not sales. */
  none?: { title: string; body: string } | undefined
  /** The message refers to the selected item itself. */
  isOfChoice?: boolean
}) {
  const { asked, period, isOfNow, none = isOfNow ? text.nothingNow : text } = props
  const [path, navigate] = useLocation()
  const wider = isOfNow ? undefined : widerThan(period)
  const { productionId, eventId, eventType, ...whole } = asked
  // When a filter is active, "No refunds due" must not appear to apply to the whole venue.
  const isNarrowed = Boolean(productionId || eventId || eventType)
  return (
    <div role="status" className="grid grow place-content-center justify-items-center gap-1 text-center">
      <CalendarSearch size={28} strokeWidth={1.5} aria-hidden className="mb-1 text-ink-off" />
      <p className="text-label">{isNarrowed && !props.isOfChoice ? text.inChoice(none.title) : none.title}</p>
      <p className="text-ink-faint text-meta">{none.body}</p>
      {isNarrowed && (
        <Button className="mt-2" onClick={() => navigate(addressOf(path, whole))}>
          {text.wholeHouse}
        </Button>
      )}
      {wider && (
        <Button className="mt-2" onClick={() => navigate(addressOf(path, { ...asked, period: wider }))}>
          {text.wider(reportPeriodText.periods[wider])}
        </Button>
      )}
    </div>
  )
}

function widerThan(period: ReportPeriod): NamedPeriod | undefined {
  if (period === 'everything') return undefined
  return period === 'today' || period === 'yesterday' || period === 'week' ? '28-days' : 'everything'
}
