import { Meter } from '../../../ui/meter'
import { booksText, reportsText, runsText } from '../../../ui/text/later'
import { columnOf, type ReportRow, sumOf } from '../rules/table'
import { shareText, type ValueFormatContext, valueText } from '../rules/value-text'
import { figureName } from './figure-field'

const column = (key: string) => columnOf('run-dates', key)

/** A run's takings against its maximum potential. @param rows the rows of the `run-dates` report */
export function RunFigures({ rows, told }: { rows: readonly ReportRow[]; told: ValueFormatContext }) {
  const sum = (key: string) => sumOf(rows, column(key))
  const shareOf = (part: string, whole: string) => (sum(whole) > 0 ? sum(part) / sum(whole) : 0)
  const reached = shareOf('sales', 'potential')
  const full = shareOf('sold', 'capacity')
  const paid = sum('sold') - sum('comps')
  const played = rows.filter(row => row[column('capacity').at])
  const figures = [
    { key: 'sales', share: reached, note: runsText.ofPotential(shareText(reached)) },
    { key: 'potential', note: runsText.onDates(played.length) },
    { key: 'sold', share: full, note: runsText.ofPlaces(shareText(full), sum('capacity')) },
    {
      key: 'average',
      value: paid > 0 ? Math.round(sum('sales') / paid) : null,
      note: runsText.withoutComps(sum('comps')),
    },
  ]
  return (
    <div className="shrink-0 rounded-card border border-line bg-surface shadow-raised print:shadow-none">
      <dl aria-label={reportsText.figures.label} className="grid grid-cols-4 divide-x divide-line">
        {figures.map(({ key, value = sum(key), share, note }) => (
          <div key={key} className="min-w-0 px-4 py-2.5">
            <dt className="text-ink-soft text-meta">{figureName('run-dates', key)}</dt>
            <dd className="truncate text-figure narrow:text-title">
              {valueText(value, column(key).kind, told)}
            </dd>
            <dd className="flex items-center gap-2 text-ink-soft text-meta">
              {note}
              {share !== undefined && <Meter share={share} tone="accent" className="grow print:hidden" />}
            </dd>
          </div>
        ))}
      </dl>
      <p className="border-line border-t px-4 py-1.5 text-ink-faint text-meta">
        {booksText.meanings.potential}
      </p>
    </div>
  )
}
