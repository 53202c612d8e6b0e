import { Card } from '../../../ui/card'
import { overviewText } from '../../../ui/text/later'
import { Chart } from '../charts/chart'
import { Legend } from '../charts/legend'
import { monthText, shareText, wholeMoneyText } from '../rules/value-text'
import { SalesFigures, totalOf } from './figures'
import { TargetsButton } from './targets-form'
import type { OverviewFigures } from './use-overview'

const text = overviewText.target

/** The period's sales, compared with the earlier period and with the venue's target. */
export function SalesCard(props: OverviewFigures) {
  const { now, earlier, told, running, legend, targets, readTargets, isWholeVenue, filter } = props
  if (!now || !running) return null
  const { chart, targetMinor = 0, missingOn } = running
  const isMissed = missingOn && Object.values(targets ?? {}).some(Boolean)
  return (
    <Card className="min-w-0 grow basis-0 gap-1 px-4 pt-3 pb-2 print:break-inside-avoid print:shadow-none">
      <SalesFigures {...{ now, earlier, told }} />
      <Chart data={chart} height={136} />
      <footer className="flex flex-wrap items-center justify-between gap-x-3">
        {legend && <Legend {...legend} />}
        {targets && isWholeVenue && (
          <p className="ml-auto flex items-center gap-2 text-ink-soft text-meta">
            {targetMinor > 0 &&
              text.reached(
                shareText(totalOf(now, 'overview', 'net') / targetMinor),
                wholeMoneyText(targetMinor, now.currency),
              )}
            {isMissed && text.missing(monthText(missingOn))}
            <TargetsButton
              targets={targets}
              currency={now.currency}
              day={filter.until}
              onChanged={readTargets}
            />
          </p>
        )}
      </footer>
    </Card>
  )
}
