import type { ReactNode } from 'react'
import { saleRanges } from '#shared/events/sale-ranges'
import { count } from '../../../ui/text'
import { booksText, reportsText } from '../../../ui/text/later'
import { columnOf, type ReportRow, sumOf } from '../rules/table'

/** The colours for shared/events/sale-ranges. They are SVG styles, because shapes are printed but backgrounds are not. */
export const rangeLooks = [
  'fill-early-1 stroke-early-1-line',
  'fill-early-2 stroke-early-2-line',
  'fill-early-3 stroke-early-3-line',
  'fill-early-4 stroke-early-4-line',
  'fill-early-5 stroke-early-5-line',
]

const columns = {
  ranges: saleRanges.map(({ key }) => columnOf('seats', key)),
  left: columnOf('seats', 'left'),
  unpriced: columnOf('seats', 'unpriced'),
  reserved: columnOf('seats', 'reserved'),
  held: columnOf('seats', 'held'),
}
const text = reportsText.seats

/** Explains the seat colours and shows the number of seats of each colour. */
export function SalesLegend({ rows }: { rows: readonly ReportRow[] }) {
  return (
    <section aria-label={text.legend}>
      <h2 className="pb-1 text-label">{text.legend}</h2>
      <ul>
        {saleRanges
          .map(({ key }) => booksText.headings[key])
          .map((title, range) => (
            <Entry key={title} name={title} places={sumOf(rows, columns.ranges[range] ?? columns.left)}>
              <Shaded shade={range} />
            </Entry>
          ))}
        <Entry name={text.unsold} places={sumOf(rows, columns.left) + sumOf(rows, columns.unpriced)}>
          <Outline />
        </Entry>
        <Entry name={text.reserved} places={sumOf(rows, columns.reserved)}>
          <Outline />
          <circle cx="7" cy="7" r="1.8" className="fill-ink-soft" />
        </Entry>
        <Entry name={text.held} places={sumOf(rows, columns.held)}>
          <Crossed />
        </Entry>
      </ul>
    </section>
  )
}

export function Shaded({ shade }: { shade: number }) {
  return <rect x="1.5" y="1.5" width="11" height="11" rx="3" className={rangeLooks[shade]} />
}

export function Crossed() {
  return (
    <>
      <Outline />
      <path d="M4.5 4.5l5 5m0-5l-5 5" className="stroke-ink-soft" strokeWidth="1.2" />
    </>
  )
}

export function Outline() {
  return <rect x="2" y="2" width="10" height="10" rx="3" fill="none" className="stroke-line-control" />
}

export function Entry({ name, places, children }: { name: string; places: number; children: ReactNode }) {
  return (
    <li className="flex h-6 items-center gap-2">
      <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true" className="shrink-0">
        {children}
      </svg>
      <span className="grow text-ink-soft">{name}</span>
      <span className="figures">{count(places)}</span>
    </li>
  )
}
