import { Card } from '../../../ui/card'
import { format } from '../../../ui/text'
import { overviewText, reportsText } from '../../../ui/text/later'
import { Chart } from '../charts/chart'
import { Legend } from '../charts/legend'
import { shareText, wholeMoneyText } from '../rules/value-text'
import { figuresOf } from './figures'
import { TargetsButton } from './targets-form'
import type { OverviewFigures } from './use-overview'

const text = overviewText.target

/** The main chart, and the venue's progress towards its target. */
export function SalesCard({
  now,
  running,
  legend,
  targets,
  readTargets,
  isWholeVenue,
  filter,
}: OverviewFigures) {
  if (!now || !running) return null
  const { chart, targetMinor = 0, missingOn } = running
  const isMissed = missingOn && isWholeVenue && Object.values(targets ?? {}).some(Boolean)
  return (
    <Card className="min-w-0 grow basis-0 narrow:basis-auto gap-1 px-3.5 py-2.5 print:break-inside-avoid print:shadow-none">
      <header className="flex min-h-7 items-center gap-3">
        <h2 className="shrink-0 grow text-panel">{chart.figure}</h2>
        {legend && <Legend {...legend} />}
        {targets && isWholeVenue && (
          <TargetsButton
            targets={targets}
            currency={now.currency}
            day={filter.until}
            onChanged={readTargets}
          />
        )}
      </header>
      <p className="flex justify-between gap-3 text-ink-soft text-meta">
        <span>
          {targetMinor > 0 &&
            text.reached(
              shareText(figuresOf(now).net / targetMinor),
              wholeMoneyText(targetMinor, now.currency),
            )}
          {isMissed && text.missing(format.date(missingOn, 'UTC', { month: 'long', year: 'numeric' }))}
        </span>
        <span className="text-ink-faint print:hidden">{reportsText.chart.toOrders}</span>
      </p>
      <Chart data={chart} height={248} />
    </Card>
  )
}
