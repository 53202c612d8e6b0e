import { memo, type ReactNode, use } from 'react'
import { CardTitle } from './card'
import { classes } from './classes'

const spareLook = 'max-xl:hidden'

export interface DataTableColumn<Row> {
  /** Unique in the table. */
  id: string
  /** Empty for a column that needs no heading, such as buttons. */
  title: ReactNode
  cell(row: Row): ReactNode
  /** Use `end` for numbers. */
  align?: 'start' | 'end'
  className?: string
  /** Hides this column in a small window. */
  isSpare?: boolean
}

export interface TableProps<Row> {
  /** The table's caption, which screen readers announce first. */
  caption: string
  columns: readonly DataTableColumn<Row>[]
  rows: readonly Row[]
  rowKey(row: Row): string
  /** Shown instead of the rows when there are none. */
  empty?: ReactNode
}

/** A dense table with a sticky header. It fills its parent and scrolls inside it. */
export function Table<Row>({ caption, columns, rows, rowKey, empty }: TableProps<Row>) {
  // A screen reader could not tell two regions of the same name apart.
  const role = use(CardTitle) === caption ? 'group' : undefined
  return (
    <section
      className="min-h-0 grow overflow-auto print:overflow-visible"
      role={role}
      aria-label={caption}
      // Scrollable content must be reachable by keyboard.
      tabIndex={0}
    >
      <table className="w-full border-separate border-spacing-0">
        <caption className="sr-only">{caption}</caption>
        <thead>
          <tr>
            {columns.map(({ id, title, align, isSpare }) => {
              const look = classes(
                'sticky top-0 h-8 whitespace-nowrap border-line border-b bg-sunken px-4 text-meta font-[550] text-ink-soft print:static print:whitespace-normal print:px-2',
                align === 'end' ? 'text-right' : 'text-left',
                isSpare && spareLook,
              )
              // Screen readers would announce an empty `th`.
              if (!title) return <td key={id} className={look} />
              return (
                <th key={id} scope="col" className={look}>
                  {title}
                </th>
              )
            })}
          </tr>
        </thead>
        <tbody>
          {rows.map(row => (
            <TableRow key={rowKey(row)} row={row} columns={columns} />
          ))}
        </tbody>
      </table>
      {rows.length === 0 && empty && <div className="px-4 py-6 text-ink-soft">{empty}</div>}
    </section>
  )
}

/** A row re-renders only when its data or the columns change. */
const TableRow = memo(PlainRow) as typeof PlainRow

function PlainRow<Row>({ row, columns }: { row: Row; columns: readonly DataTableColumn<Row>[] }) {
  return (
    <tr className="not-print:hover:bg-hover/60 print:break-inside-avoid">
      {columns.map(column => (
        <td
          key={column.id}
          className={classes(
            'h-8 border-line border-b px-4 py-1 print:px-2',
            column.align === 'end' && 'figures text-right',
            column.isSpare && spareLook,
            column.className,
          )}
        >
          {column.cell(row)}
        </td>
      ))}
    </tr>
  )
}
