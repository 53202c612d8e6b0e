import { type Collection, isToPay } from '#shared/pick-ups/pick-up'
import { placesBySection, placesInWords, withAccess } from '../../sale/rules/row-seats'
import { classes } from '../../ui/classes'
import { Money } from '../../ui/money'
import { reveal } from '../../ui/reveal'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { goodsOf, nameOf } from './acts'
import { StateTag } from './state-tag'

const text = laterText.pickUpsText
const columns =
  'grid grid-cols-[minmax(0,3fr)_minmax(0,3fr)_minmax(0,2.5fr)_6rem] items-center gap-x-3 border-line border-b px-4'
const placesShown = 12

/** The collections list. The search field keeps the focus and handles the list's keys. */
export function Rows(props: {
  id: string
  rows: readonly Collection[]
  chosen: Collection | undefined
  onChoose(row: Collection): void
}) {
  const { id, rows, chosen, onChoose } = props
  const now = useNow(15_000)
  return (
    <>
      <div
        aria-hidden
        className={classes(columns, 'h-8 shrink-0 bg-sunken font-[550] text-ink-soft text-meta')}
      >
        {Object.values(text.columns).map(title => (
          <span key={title} className="last:text-right">
            {title}
          </span>
        ))}
      </div>
      <div id={id} role="listbox" aria-label={text.title} className="min-h-0 overflow-y-auto">
        {rows.map(row => (
          <div
            key={row.orderId}
            id={`${id}-${row.orderId}`}
            ref={row === chosen ? reveal : undefined}
            role="option"
            tabIndex={-1}
            aria-selected={row === chosen}
            onMouseDown={press => {
              press.preventDefault()
              onChoose(row)
            }}
            className={classes(
              columns,
              'min-h-11 cursor-pointer py-1',
              row === chosen ? 'bg-accent-soft outline-2 outline-accent -outline-offset-2' : 'hover:bg-hover',
            )}
          >
            <span className="wrap-anywhere">
              <bdi className="text-label">{nameOf(row)}</bdi>{' '}
              <span className="block text-ink-soft text-meta">
                {[row.guestOf !== undefined && text.guestOf(row.guestOf), row.phone, row.number]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
            </span>
            <Tickets row={row} />
            <span>
              <StateTag row={row} now={now} />
            </span>
            <span className="text-right text-label">
              {isToPay(row) && <Money minor={row.dueMinor} currency={row.currency} />}
            </span>
            {row.note && <bdi className="wrap-anywhere col-span-full text-meta italic">{row.note}</bdi>}
          </div>
        ))}
      </div>
    </>
  )
}

function Tickets({ row }: { row: Collection }) {
  const { places, otherTickets } = row
  const areas = new Set(places.map(({ areaName }) => named(areaName)))
  const seats = places.flatMap(({ areaName, placeLabel }) => (placeLabel === areaName ? [] : placeLabel))
  const where =
    areas.size > 1
      ? placesBySection(places, placesShown)
      : placesInWords(seats.slice(0, placesShown), seats.length)
  return (
    <span>
      {`${places.length} × ${[...areas].join(', ')} `}
      <span className="block text-ink-soft text-meta">
        {withAccess(where, places)} {otherTickets > 0 && text.others(otherTickets)}
      </span>
      <span className="block text-meta empty:hidden">{goodsOf(row)}</span>
    </span>
  )
}
