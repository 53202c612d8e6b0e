import { useEffect, useMemo } from 'react'
import { seatStates } from '#shared/seasons/contract'
import { gridIndexOf } from '../../../seat-map/grid-index'
import { areaOf, seatAt, seatKinds } from '../../../seat-plan/plan'
import { showInventory, useInventory, useSeatPlan } from '../../../stores/inventory'
import { counterText } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import { kindMarks, type SeasonSeatStyle, seasonDrawing, seatLooks } from './drawing'
import { SeatPicker, seatName } from './seat-picker'
import type { SeasonTicketDraft } from './use-request'

const text = seasonsText.sale

/** The seating plan of a package's first date. Each seat shows how many of the dates it is available for. */
export function SeasonMap({
  map: { eventId, areas },
  shown,
  request: { at },
  sitAt,
}: Pick<SeasonTicketDraft, 'shown' | 'request' | 'sitAt'> & { map: NonNullable<SeasonTicketDraft['map']> }) {
  useEffect(() => showInventory(eventId), [eventId])
  const isThere = useInventory(state => state.status === 'shown' && state.eventId === eventId)
  const plan = useSeatPlan()
  const grid = useMemo(() => gridIndexOf(plan), [plan])
  const placeOf = (index: number) => ({ areaId: areaOf(plan, index).areaId, slot: plan.slot[index] ?? 0 })
  const looks = useMemo(() => {
    const all = Array.from({ length: plan.count }, (_, index): SeasonSeatStyle => {
      const state = areas[areaOf(plan, index).areaId]?.[plan.slot[index] ?? 0]
      return state === seatStates.all ? 'all' : state === seatStates.most ? 'most' : 'none'
    })
    // A seat that is clicked before a price has been chosen stays highlighted.
    for (const { areaId, slot } of shown?.people.map(person => person.seat) ?? (at ? [at] : [])) {
      const index = slot === undefined ? undefined : seatAt(plan, { areaId, slot })
      if (index !== undefined) all[index] = 'chosen'
    }
    return all
  }, [plan, areas, shown, at])
  const drawing = useMemo(() => seasonDrawing(looks), [looks])
  if (!isThere || plan.count === 0) return null
  return (
    <>
      {/* Drop the focus after a click, so that Enter adds the seats to the basket instead of selecting a seat on the map. */}
      <div
        className="flex min-h-0 grow"
        onPointerUp={() => (document.activeElement as HTMLElement | null)?.blur()}
      >
        <SeatPicker
          key={eventId}
          {...{ plan, grid, drawing }}
          keys={text.mapKeys}
          describe={index => ({
            title: seatName(plan, index),
            state: [
              text.seats[looks[index] ?? 'none'],
              counterText.seatKind[seatKinds[plan.kind[index] ?? 0] ?? 'seat'],
            ]
              .filter(Boolean)
              .join(' · '),
          })}
          onOpen={index => void sitAt(placeOf(index))}
        />
      </div>
      <ul className="flex flex-wrap justify-center gap-x-4 border-line border-t px-3 py-1.5 text-ink-soft text-meta">
        {Object.entries(seatLooks).map(([look, classes]) => (
          <li key={look} className="flex items-center gap-1.5">
            <span aria-hidden className={`size-3 rounded-[3px] border ${classes}`} />
            {text.seats[look as SeasonSeatStyle]}
          </li>
        ))}
        {Object.entries(kindMarks).map(([kind, { sign }]) => (
          <li key={kind}>
            <span aria-hidden>{sign} </span>
            {counterText.seatKind[kind as keyof typeof kindMarks]}
          </li>
        ))}
      </ul>
    </>
  )
}
