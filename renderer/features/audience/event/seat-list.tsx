import { useState } from 'react'
import { countedAs } from '#shared/selling/availability'
import { standingOf } from '../../../seat-map/occupancy/board'
import { look } from '../../../seat-map/occupancy/looks'
import { useBoard } from '../../../seat-map/occupancy/use-board'
import { countedSeat, labelOf, type SeatPlanRow, seatAt } from '../../../seat-plan/plan'
import { Empty, Key, Picker } from '../parts/controls'
import { isOpen, noteOn, type Seating, type SeatsProps, ticketFor } from './seating'

const seatsOf = ({ first, count }: SeatPlanRow) => Array.from({ length: count }, (_, place) => first + place)

/** The row of the customer's first seat, or otherwise the first row with an available seat. */
function firstRow({ plan, board, lines }: Seating): number {
  const own = lines[0] && seatAt(plan, lines[0])
  return plan.row[own ?? board.looks.indexOf(look.free)] ?? 0
}

/**
 * An alternative to the seating plan. The customer picks a section and row, and sees the row's available seats from left
 * to right.
 */
export function SeatList({ sale, words, onSeat }: SeatsProps) {
  const { seats: text, money, named, placesLeft } = words
  const { plan, board } = sale
  const [chosen, setChosen] = useState(() => firstRow(sale))
  /**
   * A seat that was just touched becomes unavailable before it reaches the basket. Meanwhile it stays in the list and
   * keeps the focus.
   */
  const [touched, setTouched] = useState<number>()
  const row = plan.rows[chosen] ?? plan.rows[0]
  useBoard(board, () => row && standingOf(board, row.first, row.count))
  if (!row) return null
  const freeIn = (planRow: SeatPlanRow) => {
    const counts = { left: 0, access: 0, spare: 0 }
    for (const index of seatsOf(planRow))
      if (board.looks[index] === look.free) counts[countedAs(countedSeat(plan, index))]++
    return counts
  }
  const seats = seatsOf(row).filter(index => index === touched || isOpen(sale, index))
  return (
    <>
      <div className="grid gap-2 sm:grid-cols-2">
        <Picker
          label={text.area}
          value={String(row.area)}
          options={plan.areas.map(({ name }, n) => [
            String(n),
            `${named(name)} · ${placesLeft(board.areas[n] ?? { left: 0, access: 0 })}`,
          ])}
          onValue={area => setChosen(plan.rows.findIndex(row => row.area === Number(area)))}
        />
        <Picker
          label={text.row}
          value={String(chosen)}
          options={plan.rows.flatMap((candidate, n) =>
            candidate.area === row.area
              ? [[String(n), `${text.row} ${candidate.label} · ${placesLeft(freeIn(candidate))}`] as const]
              : [],
          )}
          onValue={value => setChosen(Number(value))}
        />
      </div>
      {seats.length === 0 && <Empty>{text.noneInRow}</Empty>}
      <div className="grid grid-cols-[repeat(auto-fill,minmax(--spacing(30),1fr))] gap-2">
        {seats.map(index => (
          <Key
            key={index}
            aria-pressed={board.looks[index] === look.ours}
            isOff={!isOpen(sale, index)}
            onClick={() => {
              setTouched(index)
              onSeat(index)
            }}
          >
            <span>
              {text.seat(labelOf(plan, index))}{' '}
              <span className="block font-normal text-base">
                {money(ticketFor(sale, index)?.price.priceMinor ?? 0)} {noteOn(sale, index, words)}
              </span>
            </span>
          </Key>
        ))}
      </div>
    </>
  )
}
