import { runsText } from '../../../ui/text/later'
import { FigureTiles } from '../figure-tiles'
import { columnName, columnOf, type ReportRow, sumOf } from '../rules/table'
import { shareText, type ValueFormatContext, valueText } from '../rules/value-text'

const column = (key: string) => columnOf('run-dates', key)

/** A run's sales against its potential. @param rows the rows of the `run-dates` report */
export function RunFigures({ rows, told }: { rows: readonly ReportRow[]; told: ValueFormatContext }) {
  const sum = (key: string) => sumOf(rows, column(key))
  const shareOf = (part: string, whole: string) => shareText(sum(whole) > 0 ? sum(part) / sum(whole) : 0)
  const paid = sum('sold') - sum('comps')
  const tile = (key: string, note: string, value: number | null = sum(key)) => ({
    name: columnName(column(key)),
    value: valueText(value, column(key).kind, told),
    note,
  })
  const tiles = [
    tile('sales', runsText.ofPotential(shareOf('sales', 'potential'))),
    tile('potential', runsText.onDates(rows.filter(row => row[column('capacity').at]).length)),
    tile('sold', runsText.ofPlaces(shareOf('sold', 'capacity'), sum('capacity'))),
    tile('average', runsText.withoutComps(sum('comps')), paid > 0 ? Math.round(sum('sales') / paid) : null),
  ]
  return <FigureTiles tiles={tiles} />
}
