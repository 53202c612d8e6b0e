import { ArrowDown, ArrowUp } from 'lucide-react'
import { memo, useEffect, useMemo, useRef } from 'react'
import { Link } from 'wouter'
import { meaningOfColumn, type ReportName, shownColumnsOf, type TableColumn } from '#shared/reports/reports'
import type { ReportValue } from '#shared/reports/value'
import { classes } from '../../../ui/classes'
import { Meter } from '../../../ui/meter'
import { booksText, reportsText } from '../../../ui/text/later'
import { useIsPrinting } from '../../../ui/use-printing'
import { useVirtualRows } from '../../../ui/use-virtual-rows'
import { Defined, definedLook } from '../figure-name'
import { useChoices } from '../filter/use-choices'
import { marksIn } from '../rules/choices'
import { columnName, isFigure, nameOf, type ReportRow, type SortOrder, sumOf } from '../rules/table'
import { isFar, type ValueFormatContext, valueText } from '../rules/value-text'
import type { wholeOf } from '../use-reports'
import { useSorted } from './use-sorted'

export interface ReportTableProps {
  name: ReportName
  /** The table's name for screen readers. */
  title: string
  /** The figures that columns hold, by key, where they differ from the report's definition. */
  meanings?: Partial<Record<string, TableColumn['means']>> | undefined
  rows: readonly ReportRow[]
  /** Set if `rows` are only the first ones. Scrolling past them calls `readAll`. */
  whole: ReturnType<typeof wholeOf>
  readAll: (() => void) | undefined
  told: ValueFormatContext
  /** Returns the URL that a row links to. */
  hrefOf?: ((row: ReportRow) => string | undefined) | undefined
}

const rowHeight = 32
/** Cell padding. Reduced in small windows and in print, so that all columns fit. */
const cellPadding =
  'px-2.5 first:pl-4 last:pr-4 narrow:px-1 narrow:first:pl-3 narrow:last:pr-3 print:px-1 print:first:pl-2 print:last:pr-2'

interface ColumnsProps {
  columns: readonly TableColumn[]
  rows: readonly ReportRow[]
  told: ValueFormatContext
}

/** A report's sortable rows with their totals. Only the visible rows are rendered. */
export function ReportTable(props: ReportTableProps) {
  const { name, title, meanings, rows, whole, readAll, told: ofPage, hrefOf } = props
  const scrollRef = useRef<HTMLElement>(null)
  const { sorted: shown, order, sortBy } = useSorted(name, rows, ofPage, whole !== undefined)
  const count = whole?.count ?? rows.length
  const summed = whole?.totals ?? rows
  const columns = useMemo(
    () =>
      shownColumnsOf(name)
        .filter(({ isRare, at }) => !isRare || [...rows, ...summed].some(row => row[at]))
        .map(column => {
          const means = meanings?.[column.key]
          return means ? { ...column, means } : column
        }),
    [name, rows, summed, meanings],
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
    count,
    scroller: scrollRef,
    heightOf: () => rowHeight,
    overscan: 12,
  })
  const isPrinting = useIsPrinting()
  const items = virtual.getVirtualItems()
  const first = isPrinting ? 0 : (items[0]?.index ?? 0)
  const end = isPrinting ? shown.length : (items.at(-1)?.index ?? -1) + 1
  const inView = shown.slice(first, end)
  const lacksRows = whole !== undefined && end >= rows.length
  useEffect(() => {
    if (lacksRows) readAll?.()
  }, [lacksRows, readAll])
  return (
    <section
      ref={scrollRef}
      aria-label={title}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      tabIndex={0}
      className="min-h-0 grow overflow-auto focus-visible:-outline-offset-2 print:overflow-visible"
    >
      <table
        aria-rowcount={count + 2}
        className="w-full border-separate border-spacing-0 narrow:text-meta print:text-meta"
      >
        <caption className="sr-only">{title}</caption>
        <TableHead columns={columns} order={order} onOrder={sortBy} />
        <tbody>
          <Gap height={first * rowHeight * scale} />
          {inView.map((row, at) => (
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
          <Gap height={isPrinting ? 0 : (count - first - inView.length) * rowHeight * scale} />
          <SizingRow {...{ columns, rows, told }} />
        </tbody>
        {count > 1 && <SumRow columns={columns} rows={summed} told={told} />}
      </table>
      {/* The browser's own print command does not wait for the other rows. */}
      {whole && <p className="hidden pt-2 print:block">{reportsText.onlyFirst(rows.length, count)}</p>}
    </section>
  )
}

/** A spacer for the rows that are not rendered. */
function Gap({ height }: { height: number }) {
  return height > 0 && <tr aria-hidden style={{ height }} />
}

/** The totals row, pinned to the bottom. */
function SumRow({ columns, rows, told }: ColumnsProps) {
  if (!columns.some(({ isSummed }) => isSummed)) return null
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

interface TableHeadProps {
  columns: readonly TableColumn[]
  order: SortOrder | undefined
  onOrder(order: SortOrder): void
}

/** The column headings. Each is a button that sorts by its column, largest first. */
function TableHead({ columns, order, onOrder }: TableHeadProps) {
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

interface CellProps {
  column: TableColumn
  value: ReportValue
  told: ValueFormatContext
  /** The link target for the whole row. */
  href: string | undefined
  /** A label shown below a date, such as “Cancelled”. */
  mark?: string | undefined
}

/** On screen, text is truncated to the column width that the sizing row sets. In print, it wraps instead. */
const textLook = 'block truncate not-print:contain-inline-size print:whitespace-normal'

function Cell({ column, value, told, href, mark }: CellProps) {
  const text = valueText(value, column.kind, told)
  if (href !== undefined)
    return (
      <Link
        href={href}
        dir="auto"
        title={text}
        // The link covers the whole row, so the row can be clicked anywhere or opened in a new tab.
        className={classes(
          column.kind === 'text' && textLook,
          'font-[550] outline-offset-0 after:absolute after:inset-0 not-print:hover:text-accent',
        )}
      >
        {text}
      </Link>
    )
  if (mark)
    return (
      <span className="grid leading-none">
        {text} <span className="font-[550] text-meta text-warn">{mark}</span>
      </span>
    )
  if (column.kind === 'share')
    return (
      <span className="flex items-center justify-end gap-2.5">
        <Meter share={Number(value)} className="w-12 narrow:hidden print:hidden" />
        <span className="w-10">{text}</span>
      </span>
    )
  // Refund columns are mostly zero: a faint dash lets the other amounts stand out.
  if (column.kind === 'money' && value === 0) return <span className="text-ink-faint">–</span>
  return (
    <span dir="auto" {...(column.kind === 'text' && { title: text, className: textLook })}>
      {text}
    </span>
  )
}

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
const SizingRow = memo((props: ColumnsProps) => (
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
))
