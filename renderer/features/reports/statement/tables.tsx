import type { SettlementLine, SettlementSales } from '#shared/drawers/settlement'
import { sum } from '#shared/orders/worth'
import { dayAndYear, timeOfDay } from '../../../ui/dates'
import { count, named } from '../../../ui/text'
import { booksText, statementText } from '../../../ui/text/later'
import { FigureName } from '../figure-name'
import { moneyText, type ValueFormatContext, valueText } from '../rules/value-text'
import { freeIn, paidIn, placesIn } from './places'
import { useCancelled } from './use-cancelled'

const text = statementText.sheet
const { headings } = booksText
const figureLook = 'figures whitespace-nowrap py-0.5 pl-3 text-right align-top'

interface TotalledTableProps<Row> {
  title: string
  rows: readonly Row[]
  nameOf(row: Row): string
  columns: [title: string, kind: 'count' | 'money', figureOf: (row: Row) => number][]
  told: ValueFormatContext
}

/** A print-style table: every row is rendered, and the totals appear once, at the end. */
function Summed<Row>({ title, rows, nameOf, columns, told }: TotalledTableProps<Row>) {
  const cells = (of: readonly Row[]) =>
    columns.map(([name, kind, figureOf]) => (
      <td key={name} className={figureLook}>
        {valueText(sum(of.map(figureOf)), kind, told)}
      </td>
    ))
  if (rows.length === 0) return null
  return (
    <table aria-label={title} className="w-full">
      <thead>
        <tr className="border-line-strong border-b">
          <th scope="col" className="py-1 text-left font-semibold">
            {title}
          </th>
          {columns.map(([name]) => (
            <th key={name} scope="col" className="pl-3 text-right font-[550] text-ink-soft text-meta">
              <FigureName name={name} />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...rows.entries()].map(([n, row]) => (
          <tr key={n} className="break-inside-avoid border-line border-b">
            <td className="wrap-anywhere py-0.5">{nameOf(row)}</td>
            {cells([row])}
          </tr>
        ))}
        <tr className="font-semibold">
          <td>{booksText.total}</td>
          {cells(rows)}
        </tr>
      </tbody>
    </table>
  )
}

/** Sales by price, and a breakdown of the capacity. */
export function Prices({ sales, told }: { sales: SettlementSales; told: ValueFormatContext }) {
  const { prices, holds } = sales
  const kinds = holds.map(
    hold => `${count(hold.places)} ${booksText.blockedFor[hold.heldFor] ?? hold.heldFor}`,
  )
  return (
    <div className="space-y-1">
      <Summed
        title={text.byPrice}
        rows={prices}
        told={told}
        nameOf={price =>
          `${named(price.ticket)} · ${named(price.price)} · ${moneyText(price.each, told.currency)}`
        }
        columns={[
          [headings.freeTickets, 'count', freeIn],
          [headings.paidTickets, 'count', paidIn],
          [headings.priceChanges, 'money', price => price.takings - price.sold * price.each],
          [headings.ticketSales, 'money', price => price.takings],
        ]}
      />
      {sales.capacity > 0 && <p>{text.places(placesIn(sales), kinds.join(', '))}</p>}
      {prices.some(price => price.takings !== price.sold * price.each) && (
        <p className="text-ink-faint text-meta">{text.adjustmentsAre}</p>
      )}
    </div>
  )
}

/** A performance's start time. Always includes the year, because printed statements are archived. */
export const startOf = ({ starts }: SettlementLine, { timeZone }: ValueFormatContext) =>
  starts && `${dayAndYear(starts, timeZone)}, ${timeOfDay(starts, timeZone)}`

/** A row for each performance. */
export function Dates({
  title,
  lines,
  told,
}: {
  title: string
  lines: readonly SettlementLine[]
  told: ValueFormatContext
}) {
  const { markOf } = useCancelled()
  return (
    <Summed
      title={title}
      rows={lines}
      told={told}
      nameOf={line => [named(line.event), startOf(line, told), markOf(line)].filter(Boolean).join(' · ')}
      columns={[
        [headings.tickets, 'count', line => line.tickets],
        [headings.ticketSales, 'money', line => line.gross - line.fees],
        [headings.taxInTickets, 'money', line => line.tax],
        [headings.net, 'money', line => line.net],
      ]}
    />
  )
}
