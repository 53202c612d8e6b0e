import { noZone } from '#shared/reports/run-reports'
import { runsText } from '../../../ui/text/later'
import { ChartCard } from '../charts/chart'
import { figureChart } from '../charts/chart-data'
import { useOpenPage } from '../open-page'
import { RunFrame } from '../production/run-frame'
import { ordersOf } from '../production/runs'
import { useRun } from '../production/use-run'
import { columnOf, type ReportRow, sumOf } from '../rules/table'
import { shareText, valueText } from '../rules/value-text'
import { rowsOf, useReports } from '../use-reports'

/** The report at each path, and the column that labels its rows, which is also the filter for their orders. */
const groupings = {
  prices: ['run-zones', 'zone'],
  'price-types': ['run-prices', 'priceName'],
  weekdays: ['run-weekdays', 'playsOn'],
} as const

/** A run's share sold and average price, side by side. */
export function PricesPage() {
  const [name, by] = groupings[useOpenPage().path as keyof typeof groupings]
  const chosen = useRun()
  const { run, today, told, about } = chosen
  const read = useReports(about(run, name))
  const rows = rowsOf(read.pages?.[0], name)
  const { at, kind } = columnOf(name, by)
  const labelOf = (row: ReportRow) => valueText(row[at] ?? null, kind, told)
  const hrefOf = (row: ReportRow) => run && ordersOf(run, { [by]: row[at] })
  const charts = ['full', 'average'].map(key => {
    const column = columnOf(name, key)
    const points = rows.map(row => ({
      label: labelOf(row),
      value: row[column.at] === null ? null : Number(row[column.at]),
      ...(column.kind === 'share' && { whole: 1 }),
      href: hrefOf(row),
    }))
    return figureChart('bars', column, points, told)
  })
  return (
    <RunFrame {...{ name, chosen, read, hrefOf }} chart={charts[0]}>
      {name !== 'run-prices' && (
        <p className="shrink-0 rounded-card bg-accent-soft px-4 py-2.5">
          {demandIn(name, rows, labelOf, run && run.lastNight < today)}
        </p>
      )}
      <div className="grid shrink-0 grid-cols-2 gap-3">
        {charts.map(chart => (
          <ChartCard key={chart.figure} chart={chart} />
        ))}
      </div>
    </RunFrame>
  )
}

/**
 * A row is highlighted only if its share sold differs from the run's by at least `leastGap`. A comparison needs at least
 * `leastTickets` tickets.
 */
const leastGap = 0.15
const leastTickets = 20
/** If less than this share is sold, a few parties are enough to determine which row comes first. */
const leastShare = 0.1
/** If at least this share is sold, the whole run could support higher prices. */
const fullShare = 0.9
const text = runsText.demand

/** Describes which zone or weekday sells much better than the run as a whole, and which sells much worse. */
export function demandIn(
  name: 'run-zones' | 'run-weekdays',
  rows: readonly ReportRow[],
  labelOf: (row: ReportRow) => string,
  isOver = false,
): string {
  const sum = (key: string, of: readonly ReportRow[]) => sumOf(of, columnOf(name, key))
  const shareOf = (...of: readonly ReportRow[]) => sum('sold', of) / (sum('capacity', of) || 1)
  const overall = shareOf(...rows)
  const isFull = overall >= fullShare && sum('sold', rows) >= leastTickets
  const opening = [(isOver ? text.over : text.overall)(shareText(overall)), isFull && text.full]
    .filter(Boolean)
    .join(' ')
  if (sum('sold', rows) < leastTickets || overall < leastShare) return `${opening} ${text.early}`
  const ranked = rows
    .filter(row => row[0] !== noZone && sum('capacity', [row]) >= leastTickets)
    .map(row => ({ label: labelOf(row), share: shareOf(row) }))
    .sort((one, other) => other.share - one.share)
  const [best, worst] = [ranked[0], ranked.at(-1)]
  if (!best || !worst || best === worst) return opening
  const levelWith = ({ share }: typeof best) =>
    ranked.filter(entry => shareText(entry.share) === shareText(share)).map(entry => entry.label)
  const found = [
    best.share - overall >= leastGap && text.strong(levelWith(best), shareText(best.share)),
    // When few tickets have been sold, no row can be as much as `leastGap` behind, so use a smaller threshold.
    overall - worst.share >= Math.min(leastGap, overall / 2) &&
      text.weak(levelWith(worst), shareText(worst.share)),
  ]
  return [opening, found.filter(Boolean).join(' ') || (!isFull && text.even)].filter(Boolean).join(' ')
}
