import { saleRanges } from '#shared/events/sale-ranges'
import { reportsText } from '../../../ui/text/later'
import { columnOf, type ReportRow } from '../rules/table'
import { rangeLooks } from './legend'

const [area, capacity, sold] = ['area', 'capacity', 'sold'].map(key => columnOf('seats', key).at) as [
  number,
  number,
  number,
]
const ranges = saleRanges.map(({ key }) => columnOf('seats', key).at)

/** One bar per standing area, showing how much of it was sold and when. */
export function StandingAreas({ rows }: { rows: readonly ReportRow[] }) {
  return (
    <section aria-label={reportsText.seats.standing}>
      <h2 className="pb-1 text-label">{reportsText.seats.standing}</h2>
      <ul className="grid gap-2">
        {rows.map(row => (
          <li key={String(row[area])}>
            <span className="flex justify-between gap-2">
              <span className="truncate text-ink-soft">{row[area]}</span>
              <span className="figures shrink-0">
                {reportsText.seats.soldOf(Number(row[sold]), Number(row[capacity]))}
              </span>
            </span>
            <SoldBar row={row} />
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Drawn as SVG, because printing omits backgrounds. */
function SoldBar({ row }: { row: ReportRow }) {
  const all = Math.max(1, Number(row[capacity]))
  let from = 0
  return (
    <svg
      viewBox="0 0 100 1"
      preserveAspectRatio="none"
      aria-hidden="true"
      className="mt-1 block h-2.5 w-full rounded-key"
    >
      <rect width="100" height="1" className="fill-line" />
      {ranges.map((at, range) => {
        const width = (Number(row[at]) / all) * 100
        const x = from
        from += width
        return <rect key={at} {...{ x, width }} height="1" strokeWidth="0" className={rangeLooks[range]} />
      })}
    </svg>
  )
}
