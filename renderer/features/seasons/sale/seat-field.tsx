import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { seatLabel } from '#shared/halls/place-label'
import { seeksSeat } from '#shared/halls/typed-seat'
import { seatStates } from '#shared/seasons/contract'
import { areaOf, labelOf, rowOf } from '../../../seat-plan/plan'
import { useSeatPlan } from '../../../stores/inventory'
import { Button } from '../../../ui/button'
import { controlLook } from '../../../ui/field'
import { seasonsText } from '../../../ui/text/later'
import { isWriting } from '../../../ui/use-field-takes-typing'
import { seatName } from './seat-picker'
import type { SeasonTicketDraft } from './use-request'

const text = seasonsText.sale

/** Selects a seat by name. Typing a letter anywhere on the screen starts a seat name. Digits set the number of people. */
export function SeatField({ map, sitAt, refuse, times, setTimes }: SeasonTicketDraft) {
  const plan = useSeatPlan()
  const [typed, setTyped] = useState('')
  /** The matching seats, if the name exists in several sections. */
  const [offered, setOffered] = useState<number[]>([])
  const [marked, mark] = useState(0)
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    function onKey(key: KeyboardEvent) {
      if (!isWriting(key) || /\d/.test(key.key) || document.querySelector('[role$=dialog]')) return
      // In `12F`, the digits turn out to be the seat number, not the number of people.
      if (times) flushSync(() => setTyped(times))
      setTimes('')
      field.current?.focus()
    }
    window.addEventListener('keydown', onKey, { capture: true })
    return () => window.removeEventListener('keydown', onKey, { capture: true })
  }, [times, setTimes])
  const placeOf = (index: number) => ({ areaId: areaOf(plan, index).areaId, slot: plan.slot[index] ?? 0 })
  function end(index?: number) {
    if (index !== undefined) void sitAt(placeOf(index))
    setTyped('')
    setOffered([])
    field.current?.blur()
  }
  function find() {
    const [, first] = /^(.*\p{L}.*?\d) ?[-–,+] ?\d[\d\s,+–-]*$/u.exec(typed) ?? []
    if (first) {
      flushSync(() => setTyped(first))
      field.current?.select()
      return refuse(text.oneSeat)
    }
    mark(0)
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
    if (all.length === 0) {
      refuse(text.noSuchSeat(typed))
      field.current?.select()
    } else if (all.length > 1) setOffered([...new Set([...free, ...all])].slice(0, 6))
    else end(all[0])
  }
  // Enter confirms a typed seat name, even if a price key has since moved the focus.
  useLayoutEffect(() => {
    function onKey(event: KeyboardEvent) {
      const step =
        offered.length > 0 && { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key]
      const isHeld = ['Enter', 'Escape', 'ArrowDown', 'ArrowUp'].includes(event.key)
      if (!typed || !(step || isHeld) || document.querySelector('[role$=dialog]')) return
      event.preventDefault()
      event.stopPropagation()
      if (step) mark(Math.max(0, Math.min(offered.length - 1, marked + step)))
      else if (event.key === 'Escape') end()
      else if (event.key === 'Enter' && offered.length > 0) end(offered[marked])
      else if (event.key === 'Enter') find()
    }
    window.addEventListener('keydown', onKey, { capture: true })
    return () => window.removeEventListener('keydown', onKey, { capture: true })
  })
  return (
    <div data-takes-letters className="flex flex-wrap items-center gap-1.5 border-line border-b p-2">
      <input
        ref={field}
        aria-label={text.typeSeat}
        placeholder={text.typeSeat}
        autoComplete="off"
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value)
          refuse(undefined)
          setOffered([])
        }}
        className={`${controlLook} h-8 max-w-56`}
      />
      {offered.map((index, n) => (
        <Button
          key={index}
          size="small"
          {...(n === marked && { kind: 'primary', keys: 'Enter' })}
          onFocus={() => mark(n)}
          onClick={() => end(index)}
        >
          {seatName(plan, index)}
        </Button>
      ))}
    </div>
  )
}
