import { memo } from 'react'
import type { TableColumn } from '#shared/reports/reports'
import { classes } from '../../../ui/classes'
import type { ReportRow } from '../rules/table'
import { type ValueFormatContext, valueText } from '../rules/value-text'
import { cellPadding } from './cell-look'

const sampledRows = 30
/** A text of up to so many letters, such as an order's number, is never cut. */
const shortText = 16

/** The first values of a column, its last and its longest. */
function samplesOf({ at, kind }: TableColumn, rows: readonly ReportRow[], told: ValueFormatContext): string[] {
  const lengthIn = (row: ReportRow) => String(row[at] ?? '').length
  const longest = rows.reduce((one, other) => (lengthIn(other) > lengthIn(one) ? other : one), [])
  return [...rows.slice(0, sampledRows), ...rows.slice(-1), longest].map(row =>
    valueText(row[at] ?? null, kind, told),
  )
}

/**
 * An invisible row from which the browser sizes the columns, so that they stay as they are while rows scroll in and out.
 * Only long texts may break in it, so only their columns shrink in a small window.
 */
export const SizingRow = memo(
  (props: { columns: readonly TableColumn[]; rows: readonly ReportRow[]; told: ValueFormatContext }) => (
    <tr aria-hidden className="invisible print:hidden">
      {props.columns.map((column, place) => {
        const samples = samplesOf(column, props.rows, props.told)
        const shrinks = column.kind === 'text' && samples.some(({ length }) => length > shortText)
        return (
          <td key={column.key} className={cellPadding}>
            <div
              data-samples={samples.join('\n')}
              className={classes(
                'h-0 max-w-80 overflow-hidden before:content-[attr(data-samples)]',
                place === 0 && 'font-[550]',
                column.kind !== 'text' && 'figures',
                shrinks ? 'wrap-anywhere whitespace-pre-wrap' : 'whitespace-pre',
                shrinks && (place === 0 ? 'min-w-24' : 'min-w-14'),
              )}
            />
          </td>
        )
      })}
    </tr>
  ),
)
