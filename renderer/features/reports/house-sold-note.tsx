import type { ReportName } from '#shared/reports/reports'
import { reportsText } from '../../ui/text/later'

/** A note shown under a period's table when one of its columns ignores the period. */
export function HouseSoldNote({ name }: { name: ReportName }) {
  if (name !== 'by-event' && name !== 'by-production') return null
  return <p className="shrink-0 text-ink-faint text-meta">{reportsText.houseSoldNow}</p>
}
