import { useEffect, useRef, useState } from 'react'
import { seatLabel } from '#shared/halls/place-label'
import { seeksSeat } from '#shared/halls/typed-seat'
import { seatStates } from '#shared/seasons/contract'
import { areaOf, labelOf, rowOf } from '../../../seat-plan/plan'
import { useSeatPlan } from '../../../stores/house'
import { Button } from '../../../ui/button'
import { controlLook } from '../../../ui/field'
import { seasonsText } from '../../../ui/text/later'
import { isWriting } from '../../../ui/use-field-takes-typing'
import { seatName } from '../../reports/seats/describe'
import type { Wish } from './use-wish'

const text = seasonsText.sale

/** Takes a seat by its name. A letter that is typed anywhere begins it; digits count people. */
export function SeatField({ map, sitAt, refuse }: Pick<Wish, 'map' | 'sitAt' | 'refuse'>) {
  const plan = useSeatPlan()
  const [typed, setTyped] = useState('')
  /** The seats of that name, if several sections have one. */
  const [offered, setOffered] = useState<number[]>([])
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    const onKey = (key: KeyboardEvent) =>
      isWriting(key) &&
      /\D/.test(key.key) &&
      !document.querySelector('[role$=dialog]') &&
      field.current?.focus()
    window.addEventListener('keydown', onKey, { capture: true })
    return () => window.removeEventListener('keydown', onKey, { capture: true })
  }, [])
  const placeOf = (index: number) => ({ areaId: areaOf(plan, index).areaId, slot: plan.slot[index] ?? 0 })
  function end(index?: number) {
    if (index !== undefined) void sitAt(placeOf(index))
    setTyped('')
    setOffered([])
    field.current?.blur()
  }
  function find() {
    const fits = seeksSeat(typed)
    const all = [...Array(plan.count).keys()].filter(index =>
      fits({
        areaName: areaOf(plan, index).name,
        placeLabel: seatLabel(rowOf(plan, index).label, labelOf(plan, index)),
      }),
    )
    const free = all.filter(
      index => map?.areas[placeOf(index).areaId]?.[placeOf(index).slot] !== seatStates.none,
    )
    if (all.length === 0) refuse(text.noSuchSeat(typed))
    else if (free.length > 1) setOffered(free.slice(0, 6))
    else end(free[0] ?? all[0])
  }
  return (
    <div data-takes-letters className="flex flex-wrap items-center gap-1.5 border-line border-b p-2">
      <input
        ref={field}
        aria-label={text.typeSeat}
        placeholder={text.typeSeat}
        autoComplete="off"
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
        onKeyDown={event => {
          if (!typed || !['Enter', 'Escape'].includes(event.key)) return
          event.stopPropagation()
          if (event.key === 'Enter') find()
          else end()
        }}
        className={`${controlLook} h-8 max-w-56`}
      />
      {offered.map(index => (
        <Button
          key={index}
          size="small"
          onKeyDown={event => event.key === 'Enter' && event.stopPropagation()}
          onClick={() => end(index)}
        >
          {seatName(plan, index)}
        </Button>
      ))}
    </div>
  )
}
