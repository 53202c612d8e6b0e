import { ChooseEvent } from './choose-event'
import { OnDayWithSales } from './on-day-with-sales'
import { type PlainReport, reportPages } from './pages'
import { ReportPage } from './report-page'
import { useAsked } from './use-asked'

/** Shows a report from pages.ts once it has the performance or day that it needs. */
export function PlainView({ name }: { name: PlainReport }) {
  const [{ eventId }] = useAsked()
  const page = reportPages[name]
  if (page.needsEvent && !eventId) return <ChooseEvent name={name} />
  if (page.period !== 'today') return <ReportPage view={name} />
  return (
    <OnDayWithSales usual="today">{opening => <ReportPage view={name} opening={opening} />}</OnDayWithSales>
  )
}
