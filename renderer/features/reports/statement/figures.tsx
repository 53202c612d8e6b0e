import { type Draft, type Line, rowOf } from '#shared/drawers/settlement'
import { Card } from '../../../ui/card'
import { language } from '../../../ui/text/language'
import { reportsText } from '../../../ui/text/later'
import { moneyText, type Telling } from '../rules/value-text'
import { ReportTable } from '../table/report-table'

const text = reportsText.statement

export const presentersOf = (lines: readonly Line[]) =>
  [...new Set(lines.flatMap(({ presenter }) => presenter ?? []))].join(', ')

/** A row for each event. */
export function Lines({ lines, told }: { lines: readonly Line[]; told: Telling }) {
  if (lines.length === 0) return null
  return (
    <Card className="shrink-0 overflow-hidden print:mb-4 print:overflow-visible print:border-0 print:shadow-none">
      <ReportTable name="statement" rows={lines.map(rowOf)} told={told} />
    </Card>
  )
}

/** The sum to pay out: the organiser's share of the net, less the costs. */
export function Sums({ of }: { of: Draft }) {
  const { netMinor, shareBasisPoints, shareMinor, costsMinor, costsFor, dueMinor, currency } = of
  const line = (name: string, minor: number) => (
    <div className="flex justify-between gap-4 last:border-line last:border-t last:pt-2 last:text-panel">
      <dt>{name}</dt>
      <dd className="figures">{moneyText(minor, currency)}</dd>
    </div>
  )
  return (
    <dl className="grid gap-2">
      {line(text.net, netMinor)}
      {line(`${text.share}, ${(shareBasisPoints / 100).toLocaleString(language)} %`, shareMinor)}
      {costsMinor > 0 && line([text.costs, costsFor].filter(Boolean).join(': '), -costsMinor)}
      {line(dueMinor < 0 ? text.owed : text.payOut, Math.abs(dueMinor))}
    </dl>
  )
}
