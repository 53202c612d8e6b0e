import { memo } from 'react'
import type { TableColumn } from '#shared/reports/reports'
import { classes } from '../../../ui/classes'
import type { ReportRow } from '../rules/table'
import { type ValueFormatContext, valueText } from '../rules/value-text'
import { cellPadding } from './cell-look'

const sampledRows = 30
/** Text up to this length, such as an order number, is never truncated. */
const shortText = 16

/** Samples a column: its first few values, the last and the longest. */
function samplesOf(
  { at, kind }: TableColumn,
  rows: readonly ReportRow[],
  told: ValueFormatContext,
): string[] {
  const lengthIn = (row: ReportRow) => String(row[at] ?? '').length
  const longest = rows.reduce((one, other) => (lengthIn(other) > lengthIn(one) ? other : one), [])
  return [...rows.slice(0, sampledRows), ...rows.slice(-1), longest].map(row =>
    valueText(row[at] ?? null, kind, told),
  )
}

/**
 * An invisible row that the browser uses to size the columns, so that their widths stay stable during scrolling. Only
 * long text can wrap in this row, so only columns with long text shrink in a small window.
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
