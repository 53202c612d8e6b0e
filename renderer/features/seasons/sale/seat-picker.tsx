import { type KeyboardEvent, type MouseEvent, useCallback, useMemo, useState } from 'react'
import { type Size, toPlan, wholeVenue } from '../../../seat-map/camera'
import type { GridIndex } from '../../../seat-map/grid-index'
import { mapActs } from '../../../seat-map/map-acts'
import { mapWords } from '../../../seat-map/map-words'
import { walked } from '../../../seat-map/roving'
import type { SeatDrawing } from '../../../seat-map/scene'
import { SeatOptions, seatOptionId } from '../../../seat-map/seat-options'
import { SeatTip } from '../../../seat-map/seat-tip'
import type { SeatWords } from '../../../seat-map/seat-words'
import { useGestures } from '../../../seat-map/use-gestures'
import { useMap } from '../../../seat-map/use-map'
import { ZoomButtons } from '../../../seat-map/zoom-buttons'
import { areaOf, labelOf, rowOf, type SeatPlan } from '../../../seat-plan/plan'
import { named, placeText } from '../../../ui/text'

interface SeatPickerProps {
  plan: SeatPlan
  grid: GridIndex
  drawing: SeatDrawing
  describe: (index: number) => SeatWords
  /** Called when the user clicks a seat or presses Enter on it. */
  onOpen(index: number): void
  /** Keyboard instructions for screen readers. */
  keys: string
}

/** The pointer picks the nearest seat within this distance, measured in seat pitches, or in pixels if seats are small. */
const reach = { pitches: 0.62, pixels: 5 }
const nothing = () => {}

export const seatName = (plan: SeatPlan, index: number) =>
  placeText.seat(named(areaOf(plan, index).name), rowOf(plan, index).label, labelOf(plan, index))

/** A seating plan on which the pointer and the arrow keys show a seat's details, and a click or Enter chooses it. */
export function SeatPicker({ plan, grid, drawing, describe, onOpen, keys }: SeatPickerProps) {
  const layOut = useCallback((size: Size) => ({ camera: wholeVenue(plan, size) }), [plan])
  const { boxRef, overRef, view, camera, size, outlines } = useMap({
    plan,
    words: mapWords,
    grid,
    drawing,
    layOut,
  })
  const [hovered, setHovered] = useState<number>()
  const [cursor, setCursor] = useState(0)
  const [isWalking, setWalking] = useState(false)
  const acts = useMemo(
    () => view && mapActs({ plan, outlines, view, size, cursor }),
    [plan, outlines, view, size, cursor],
  )
  const row = rowOf(plan, cursor)

  const under = ({ clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>) => {
    const box = boxRef.current?.getBoundingClientRect()
    return box && view && toPlan(view.camera, clientX - box.left, clientY - box.top)
  }
  const seatUnder = (event: Pick<MouseEvent, 'clientX' | 'clientY'>) => {
    const at = under(event)
    if (!at || !view) return undefined
    const { scale } = view.camera
    return grid.nearest(at.x, at.y, Math.max(reach.pitches * plan.pitch, reach.pixels / scale))
  }
  const ask = (event: Parameters<typeof under>[0]) => setHovered(seatUnder(event))
  useGestures(boxRef, view, { onRest: ask, onFrame: nothing, onFramed: nothing })

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.altKey || event.metaKey) return
    const next = walked(plan, cursor, event.key)
    if (next !== undefined) {
      setCursor(next)
      acts?.reveal(next)
    } else if (event.key === '+') acts?.zoomIn()
    else if (event.key === '-') acts?.zoomOut()
    else if (event.key === 'Enter') onOpen(cursor)
    else return
    event.preventDefault()
  }

  const told = hovered ?? (isWalking ? cursor : undefined)
  return (
    <div className="relative min-w-0 grow overflow-hidden print:hidden">
      <div
        ref={boxRef}
        role="listbox"
        tabIndex={0}
        aria-label={placeText.row(named(areaOf(plan, cursor).name), row.label)}
        aria-description={keys}
        aria-activedescendant={seatOptionId(cursor)}
        onKeyDown={onKeyDown}
        onFocus={() => setWalking(true)}
        onBlur={() => setWalking(false)}
        onPointerDown={() => setHovered(undefined)}
        onPointerMove={event => event.pointerType === 'mouse' && event.buttons === 0 && ask(event)}
        onPointerLeave={event => event.pointerType === 'mouse' && setHovered(undefined)}
        onClick={event => {
          const index = seatUnder(event)
          if (index !== undefined) onOpen(index)
        }}
        onDoubleClick={event => {
          const at = under(event)
          if (at) acts?.nearerTo(at.x, at.y, false)
        }}
        className="absolute inset-0 touch-none overflow-hidden -outline-offset-2"
      >
        <div ref={overRef} className="pointer-events-none absolute inset-0 origin-top-left">
          {camera && (
            <SeatOptions {...{ plan, camera, row, describe }} cursor={isWalking ? cursor : undefined} />
          )}
        </div>
      </div>
      {view && told !== undefined && (
        <SeatTip plan={plan} camera={view.camera} size={size} index={told} words={describe(told)} />
      )}
      {acts && <ZoomButtons acts={acts} isHome={view?.isHome ?? true} />}
    </div>
  )
}
