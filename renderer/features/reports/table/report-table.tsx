import { useMemo, useRef } from 'react'
import { type ReportName, shownColumnsOf, type TableColumn } from '#shared/reports/reports'
import { classes } from '../../../ui/classes'
import { booksText } from '../../../ui/text/later'
import { useIsPrinting } from '../../../ui/use-printing'
import { useVirtualRows } from '../../../ui/use-virtual-rows'
import { useChoices } from '../filter/use-choices'
import { marksIn } from '../rules/choices'
import { isFigure, nameOf, type ReportRow, sumOf } from '../rules/table'
import { isFar, type ValueFormatContext, valueText } from '../rules/value-text'
import { Cell } from './cell'
import { cellPadding } from './cell-look'
import { SizingRow } from './sizing-row'
import { TableHead } from './table-head'
import { useSorted } from './use-sorted'

export interface ReportTableProps {
  name: ReportName
  /** The table's name for screen readers. */
  title?: string
  /** The figures that columns hold, by key, where they differ from the report's definition. */
  meanings?: Partial<Record<string, TableColumn['means']>> | undefined
  rows: readonly ReportRow[]
  told: ValueFormatContext
  /** Returns the URL that a row links to. */
  hrefOf?: ((row: ReportRow) => string | undefined) | undefined
}

const rowHeight = 32
/** A report's sortable rows with their totals. Only the visible rows are rendered. */
export function ReportTable(props: ReportTableProps) {
  const { name, title = booksText.reports[name].sheet, meanings, rows, told: ofPage, hrefOf } = props
  const scrollRef = useRef<HTMLElement>(null)
  const { sorted: shown, order, sortBy } = useSorted(name, rows, ofPage)
  const columns = useMemo(
    () =>
      shownColumnsOf(name)
        .filter(({ isRare, at }) => !isRare || rows.some(row => row[at]))
        .map(column => {
          const means = meanings?.[column.key]
          return means ? { ...column, means } : column
        }),
    [name, rows, meanings],
  )
  const choices = useChoices()
  const markOf = useMemo(() => marksIn(name, choices), [name, choices])
  const ofDate = columns.find(({ heading }) => heading === 'performance' || heading === 'firstDate')
  // Either all the dates in a table show the year, or none do.
  const told = useMemo(() => {
    const dated = columns.filter(({ kind }) => kind === 'day' || kind === 'instant')
    return { ...ofPage, withYears: dated.some(({ at }) => rows.some(row => isFar(String(row[at])))) }
  }, [columns, rows, ofPage])
  const { virtual, scale } = useVirtualRows({
    count: shown.length,
    scroller: scrollRef,
    heightOf: () => rowHeight,
    overscan: 12,
  })
  const isPrinting = useIsPrinting()
  const items = virtual.getVirtualItems()
  const first = isPrinting ? 0 : (items[0]?.index ?? 0)
  const end = isPrinting ? shown.length : (items.at(-1)?.index ?? -1) + 1
  return (
    <section
      ref={scrollRef}
      aria-label={title}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      tabIndex={0}
      className="min-h-0 grow overflow-auto focus-visible:-outline-offset-2 print:overflow-visible"
    >
      <table
        aria-rowcount={shown.length + 2}
        className="w-full border-separate border-spacing-0 narrow:text-meta print:text-meta"
      >
        <caption className="sr-only">{title}</caption>
        <TableHead columns={columns} order={order} onOrder={sortBy} />
        <tbody>
          <Gap height={first * rowHeight * scale} />
          {shown.slice(first, end).map((row, at) => (
            <tr
              key={nameOf(row, name)}
              aria-rowindex={first + at + 2}
              className={classes(
                'relative print:break-inside-avoid',
                hrefOf && 'not-print:hover:bg-hover/60',
              )}
            >
              {columns.map((column, place) => (
                <td
                  key={column.key}
                  className={classes(
                    'h-8 whitespace-nowrap border-line border-b',
                    cellPadding,
                    isFigure(column) && 'figures text-right',
                    place > 0 && column.kind === 'text' && 'text-ink-soft',
                  )}
                >
                  <Cell
                    column={column}
                    value={row[column.at] ?? null}
                    told={told}
                    mark={column === ofDate ? markOf(row) : undefined}
                    href={place === 0 ? hrefOf?.(row) : undefined}
                  />
                </td>
              ))}
            </tr>
          ))}
          <Gap height={(shown.length - end) * rowHeight * scale} />
          <SizingRow {...{ columns, rows, told }} />
        </tbody>
        <SumRow columns={columns} rows={rows} told={told} />
      </table>
    </section>
  )
}

/** A spacer for the rows that are not rendered. */
function Gap({ height }: { height: number }) {
  return height > 0 && <tr aria-hidden style={{ height }} />
}

/** The totals row, pinned to the bottom. It is omitted if the table has only one row. */
function SumRow({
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
