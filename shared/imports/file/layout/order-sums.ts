import { amountText } from '../../../base/money'
import type { SheetLine } from '../../../files/sheet'
import { sharesOf } from '../../../seasons/shares'
import { currencyIn, minorIn } from '../cells'
import { plain } from '../column-looks'
import { orderSumHeadings } from '../fields'
import type { Reading } from '../reading'
import { isNobody } from '../tickets/orders'
import { evenWeights } from '../tickets/sums'
import { columnsOf, type Matched, withCells } from './columns'
import { performance } from './repeated'

/** Groups rows by order number. Without order numbers, a list with seats or barcodes has one order per buyer and performance. */
export function rowsByOrder(table: Matched): Map<string | number, SheetLine[]> {
  const [numberAt = -1] = columnsOf(table, 'order')
  const isByBuyer = numberAt < 0 && columnsOf(table, 'seat', 'barcode').length > 0
  const buyer = isByBuyer ? columnsOf(table, 'name', 'firstName', 'lastName', 'email') : []
  const occasion = columnsOf(table, ...performance, 'soldAt')
  const byNumber = new Map<string | number, SheetLine[]>()
  for (const row of table.rows) {
    const textOf = (columns: number[]) => columns.flatMap(n => row.cells[n] || []).join(' ')
    const isNamed = textOf(buyer) && !isNobody(textOf(buyer))
    const key = row.cells[numberAt] || (isNamed ? `${textOf(buyer)}, ${textOf(occasion)}` : row.number)
    if (!byNumber.get(key)?.push(row)) byNumber.set(key, [row])
  }
  return byNumber
}

/** Splits an order's total across its tickets. A list without prices may give the total in every row or in only one. */
export function withOrderSumsShared(table: Matched, reading: Reading): Matched {
  const [[countAt = -1], [currencyAt = -1]] = [columnsOf(table, 'quantity'), columnsOf(table, 'currency')]
  const [sumAt] = [...columnsOf(table, 'total'), ...columnsOf(table, 'paidSum')]
  if (sumAt === undefined) return table
  const byNumber = rowsByOrder(table)
  const sumsIn = (rows: readonly SheetLine[], at: number) => [
    ...new Set(rows.flatMap(({ cells }) => cells[at] || [])),
  ]
  const several = [...byNumber.values()].filter(rows => rows.length > 1)
  if (several.length === 0 || several.some(rows => sumsIn(rows, sumAt).length > 1)) return table

  const countsOf = (rows: readonly SheetLine[]) => rows.map(({ cells }) => Number(cells[countAt]) || 1)
  const sumOf = (rows: readonly SheetLine[], at: number) => {
    const [cell = '', other] = sumsIn(rows, at)
    const currency = currencyIn(rows[0]?.cells[currencyAt] || cell) ?? reading.venue.currency
    return { currency, minor: other ? undefined : minorIn(cell, currency) }
  }
  /** The number of distinct ticket prices, assuming that each total covers one of these groups of rows. */
  const pricesIf = (groups: readonly (readonly SheetLine[])[]) =>
    new Set(
      groups.map(
        rows => (sumOf(rows, sumAt).minor ?? 0) / countsOf(rows).reduce((all, count) => all + count),
      ),
    ).size
  const isLikely =
    orderSumHeadings.test(plain(table.headings[sumAt] ?? '')) ||
    several.every(rows => rows.filter(({ cells }) => cells[sumAt]).length === 1)
  const fewerPrices = pricesIf(table.rows.map(row => [row])) - pricesIf([...byNumber.values()])
  if (!isLikely && fewerPrices < 0) return table
  const question = { usual: isLikely ? 'order' : 'row', isInDoubt: !isLikely && fewerPrices > 0 }
  const shared = new Map<SheetLine, SheetLine>()
  for (const [number, rows] of [...byNumber].filter(([, own]) => own.length > 1)) {
    const example = `${String(number).split(', ')[0]}: ${sumsIn(rows, sumAt)}`
    if (reading.askAbout('sum-of', example, question).answer === 'row') continue
    const weights = evenWeights(
      rows.length,
      rows.map(({ cells }) =>
        columnsOf(table, 'priceName')
          .map(n => cells[n])
          .join(' '),
      ),
    )
    for (const at of columnsOf(table, 'total', 'paidSum', 'outstanding', 'refunded', 'fee')) {
      const { minor, currency } = sumOf(rows, at)
      const shares =
        minor === undefined
          ? []
          : sharesOf(
              minor,
              countsOf(rows).map((count, n) => count * (weights[n] ?? 1)),
            )
      for (const [n, row] of rows.slice(0, shares.length).entries())
        shared.set(
          row,
          withCells(shared.get(row) ?? row, [[at, `${amountText(shares[n] ?? 0, currency)} ${currency}`]]),
        )
    }
  }
  return { ...table, rows: table.rows.map(row => shared.get(row) ?? row) }
}

/** A list with one row per seat may repeat the order's ticket count in each row. */
export function withoutOrderCounts(table: Matched): Matched {
  const [[countAt = -1], [seatAt = -1]] = [columnsOf(table, 'quantity'), columnsOf(table, 'seat')]
  const orders = [...rowsByOrder(table).values()]
  const isRepeated = (rows: readonly SheetLine[]) =>
    rows.every(({ cells }) => Number(cells[countAt]) === rows.length && /^\D*\d+$/.test(cells[seatAt] ?? ''))
  return orders.some(rows => rows.length > 1) && orders.every(isRepeated)
    ? { ...table, rows: table.rows.map(row => withCells(row, [[countAt, '']])) }
    : table
}
