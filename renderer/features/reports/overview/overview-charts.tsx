import { useMemo } from 'react'
import { Link } from 'wouter'
import type { ReportPage } from '#shared/reports/contract'
import { Card } from '../../../ui/card'
import { overviewText, reportsText } from '../../../ui/text/later'
import { Chart } from '../charts/chart'
import { chartOf } from '../charts/chart-data'
import { type ChartLegendProps, Legend } from '../charts/legend'
import { type PlainReport, pathOf } from '../pages'
import { addressOf, type ReportSelection } from '../rules/asked'
import { shownIn } from '../rules/shown'
import type { ValueFormatContext } from '../rules/value-text'
import { rowsOf } from '../use-reports'
import { useVenueMoment } from '../use-venue'
import type { OverviewFigures } from './use-overview'

const text = overviewText.cards
/** In pixels. */
const chartHeight = 152

/** Charts of sales by event type and of the counter's busy hours. */
export function OverviewCharts({
  now,
  earlier,
  lately,
  legend,
  told,
  asked,
}: OverviewFigures & { asked: ReportSelection }) {
  const ofLately = useMemo((): ReportSelection => ({ ...asked, period: '28-days' }), [asked])
  return (
    <div className="grid shrink-0 grid-cols-2 gap-2.5 print:mb-4">
      <ChartCard
        name="by-event-type"
        title={text.types}
        page={now}
        before={earlier}
        {...{ legend, asked, told }}
      />
      <ChartCard name="by-hour" title={text.hours} page={lately} asked={ofLately} told={told} />
    </div>
  )
}

interface ChartCardProps {
  name: PlainReport
  title: string
  page: ReportPage | undefined
  before?: ReportPage | undefined
  legend?: ChartLegendProps | undefined
  asked: ReportSelection
  told: ValueFormatContext
}

function ChartCard({ name, title, page, before, legend, asked, told }: ChartCardProps) {
  const { day: until } = useVenueMoment()
  const data = useMemo(() => {
    const { plan, chartLink: hrefOf } = shownIn(name, asked)
    const earlier = before && rowsOf(before, name)
    return plan && chartOf({ name, plan, rows: rowsOf(page, name), before: earlier, until, told, hrefOf })
  }, [name, page, before, asked, until, told])
  return (
    <Card className="min-w-0 print:break-inside-avoid print:shadow-none">
      <header className="flex flex-wrap items-center justify-between gap-x-3 px-3.5 pt-2.5">
        <h2 className="truncate text-panel">
          <Link
            href={addressOf(pathOf(name), asked)}
            className="rounded-key hover:text-accent hover:underline"
          >
            {title}
          </Link>
        </h2>
        {legend && <Legend now={legend.now} before={legend.before} />}
      </header>
      <div className="p-3.5 pt-2.5">
        {data ? (
          <Chart data={data} height={chartHeight} />
        ) : (
          <p className="grid place-content-center text-ink-faint" style={{ height: chartHeight }}>
            {(name === 'by-hour' ? reportsText.none.busyHours : reportsText.empty).title}
          </p>
        )}
      </div>
    </Card>
  )
}
