import { ArrowDown, ArrowUp } from 'lucide-react'
import { meaningOfColumn, type TableColumn } from '#shared/reports/reports'
import { classes } from '../../../ui/classes'
import { booksText } from '../../../ui/text/later'
import { Defined, definedLook } from '../figure-name'
import { columnName, isFigure, type SortOrder } from '../rules/table'
import { cellPadding } from './cell-look'

export interface TableHeadProps {
  columns: readonly TableColumn[]
  order: SortOrder | undefined
  onOrder(order: SortOrder): void
}

/** The column headings. Each is a button that sorts by its column, largest first. */
export function TableHead({ columns, order, onOrder }: TableHeadProps) {
  return (
    <thead>
      <tr>
        {columns.map(column => {
          const direction = order?.key === column.key ? order.direction : undefined
          const next = direction ? other[direction] : isFigure(column) ? 'descending' : 'ascending'
          const Arrow = direction === 'ascending' ? ArrowUp : ArrowDown
          const meaning = meaningOfColumn(column, booksText)
          return (
            <th
              key={column.key}
              scope="col"
              aria-sort={direction}
              align={isFigure(column) ? 'right' : 'left'}
              className={classes(
                'sticky top-0 z-1 h-8 border-line border-b bg-sunken font-[550] text-ink-soft text-meta print:static',
                cellPadding,
              )}
            >
              <Defined as={meaning}>
                <button
                  type="button"
                  onClick={() => onOrder({ key: column.key, direction: next })}
                  className={classes(
                    // Chromium omits buttons when it repeats a table header on later printed pages.
                    'flex min-h-8 w-full items-center gap-1 py-0.5 outline-offset-0 transition-colors hover:text-ink print:contents',
                    isFigure(column) ? 'flex-row-reverse text-right' : 'text-left',
                  )}
                >
                  <span className={meaning && definedLook}>{columnName(column)}</span>
                  {direction && <Arrow size={13} aria-hidden className="shrink-0 text-accent" />}
                </button>
              </Defined>
            </th>
          )
        })}
      </tr>
    </thead>
  )
}

const other = { ascending: 'descending', descending: 'ascending' } as const
