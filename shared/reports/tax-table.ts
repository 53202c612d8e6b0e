import type { Catalogue } from '../languages'
import { rateText } from './bookings'
import { columnsOf, totalRow } from './reports'
import type { ReportValue } from './value'

/** The `tax` report as shown on the page and in its export: the headings, a line for each rate, and the total. */
export function taxTable(
  rows: readonly (readonly ReportValue[])[],
  text: Catalogue['exportText']['tables'],
  format: Catalogue['format'],
  money: (minor: number) => string,
): string[][] {
  const columns = columnsOf('tax').filter(({ isRare, at }) => !isRare || rows.some(row => row[at]))
  const total = totalRow(columns, rows, text.total)
  const lines = [...rows, ...(total ? [total] : [])].map(([rate, ...amounts]) => [
    typeof rate === 'number' ? `${rateText(rate, format)} %` : String(rate),
    ...amounts.slice(0, columns.length - 1).map(minor => money(Number(minor))),
  ])
  return [columns.map(({ heading }) => text.headings[heading]), ...lines]
}
