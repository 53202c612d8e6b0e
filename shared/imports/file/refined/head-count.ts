import { sum } from '../../../orders/worth'
import { type ColumnSamples, mostAre, plain, sampleRows } from '../column-looks'
import { headingsOf } from '../fields'

/**
 * Columns such as `Adults` and `Children` are head counts if another column holds their total.
 * @returns the head count columns and the total column
 */
export function headCountIn(table: ColumnSamples): { people: number[]; totalAt: number } {
  const headings = table.headings.map(plain)
  const people = headings.flatMap((heading, n) => (headingsOf.tickets.people.test(heading) ? n : []))
  const rows = table.rows.slice(0, sampleRows).filter(({ cells }) => people.some(n => cells[n]))
  const addsUp = (at: number) =>
    mostAre(
      rows.map(({ cells }) => `${sum(people.map(n => Number(cells[n] ?? 0))) - Number(cells[at] || NaN)}`),
      difference => difference === '0',
    )
  const totalAt = headings.findIndex((heading, n) => headingsOf.tickets.total.test(heading) && addsUp(n))
  return { people: totalAt < 0 ? [] : people, totalAt }
}
