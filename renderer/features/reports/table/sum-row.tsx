import type { TableColumn } from '#shared/reports/reports'
import { classes } from '../../../ui/classes'
import { booksText } from '../../../ui/text/later'
import { isFigure, type ReportRow, sumOf } from '../rules/table'
import { type ValueFormatContext, valueText } from '../rules/value-text'
import { cellPadding } from './cell-look'

/** The totals, pinned below the rows. A table with a single row has none. */
export function SumRow({
  columns,
  rows,
  told,
}: {
  columns: readonly TableColumn[]
  rows: readonly ReportRow[]
  told: ValueFormatContext
}) {
  if (rows.length < 2 || !columns.some(({ isSummed }) => isSummed)) return null
  return (
    <tfoot className="print:table-row-group">
      <tr>
        {columns.map((column, place) => (
          <td
            key={column.key}
            className={classes(
              'sticky bottom-0 h-9 whitespace-nowrap border-line border-t bg-sunken font-semibold print:static',
              cellPadding,
              isFigure(column) && 'figures text-right',
            )}
          >
            {column.isSummed
              ? valueText(sumOf(rows, column), column.kind, told)
              : place === 0 && booksText.total}
          </td>
        ))}
      </tr>
    </tfoot>
  )
}
