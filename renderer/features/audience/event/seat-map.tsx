import { Maximize, Minus, Plus } from 'lucide-react'
import { type MouseEvent, useCallback, useEffect, useEffectEvent, useMemo } from 'react'
import { priceFor } from '../../../sale/rules/offers'
import { type Size, toPlan, toScreen, wholeVenue } from '../../../seat-map/camera'
import { mapActs } from '../../../seat-map/map-acts'
import { drawingOf } from '../../../seat-map/occupancy/drawing'
import { markedKindsIn } from '../../../seat-map/occupancy/filter'
import { marks } from '../../../seat-map/occupancy/marks'
import { meansSeats } from '../../../seat-map/scene'
import { useGestures } from '../../../seat-map/use-gestures'
import { useMap } from '../../../seat-map/use-map'
import { seatAt } from '../../../seat-plan/plan'
import { Key } from '../parts/controls'
import type { SeatsProps } from './seating'
import { Swatch } from './swatch'

/** How far a touch can be from a seat's centre and still hit it, in units of seat spacing. */
const hitReach = 0.7
/** On a phone, the zoom keys lie over the foot of the plan. */
const zoomKeysPx = 56

interface SeatMapProps extends SeatsProps {
  /** A seat to point out, in place of the customer's own. */
  pinned?: { seat: number; label: string } | undefined
}

/** The counter's seating plan, adapted for touch. A touch selects a seat, or zooms in if the seats are too small to hit. */
export function SeatMap(props: SeatMapProps) {
  return (
    <div className="flex min-h-56 grow flex-col overflow-hidden border-line bg-surface max-sm:border-t sm:rounded-card sm:border">
      <Canvas {...props} />
      <Legend {...props} />
    </div>
  )
}

function Canvas({ sale: { plan, grid, board, lines, zoneColours }, words, onSeat, pinned }: SeatMapProps) {
  const drawing = useMemo(() => drawingOf({ board, zoneColours, filter: undefined }), [board, zoneColours])
  const layOut = useCallback(
    (size: Size) => ({ camera: wholeVenue(plan, size, size.width < size.height ? zoomKeysPx : 0) }),
    [plan],
  )
  const { boxRef, overRef, view, camera, size, outlines } = useMap({ plan, grid, drawing, words, layOut })
  useGestures(boxRef, view, {})
  const acts = view && mapActs({ plan, outlines, view, size, cursor: -1 })
  const zoomTo = useEffectEvent((seat: number) => acts?.nearerTo(plan.x[seat] ?? 0, plan.y[seat] ?? 0, true))
  const pinnedSeat = view && pinned?.seat
  useEffect(() => {
    if (pinnedSeat !== undefined) zoomTo(pinnedSeat)
  }, [pinnedSeat])

  function onClick({ clientX, clientY, currentTarget, nativeEvent }: MouseEvent) {
    if (!view) return
    const box = currentTarget.getBoundingClientRect()
    const { x, y } = toPlan(view.camera, clientX - box.left, clientY - box.top)
    const isTouch = (nativeEvent as PointerEvent).pointerType !== 'mouse'
    const seat = grid.nearest(x, y, plan.pitch * hitReach)
    if (!meansSeats({ plan, camera: view.camera }, isTouch)) acts?.nearerTo(x, y, isTouch)
    else if (seat !== undefined) onSeat(seat)
  }

  const own = pinned?.seat ?? lines.map(line => seatAt(plan, line)).findLast(seat => seat !== undefined)
  const pin =
    camera && own !== undefined && toScreen(camera, plan.x[own] ?? 0, (plan.y[own] ?? 0) - plan.pitch)
  const { zoomText } = words
  return (
    <div className="relative flex min-h-0 grow bg-ground">
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: keys and screen readers choose in the list of seats */}
      <div
        ref={boxRef}
        role="img"
        aria-label={words.seats.map}
        onClick={onClick}
        className="relative min-w-0 grow cursor-pointer touch-none overflow-hidden"
      >
        <div ref={overRef} className="pointer-events-none absolute inset-0 z-1 origin-top-left">
          {pin && (
            <span
              className="-translate-x-1/2 -translate-y-full absolute whitespace-nowrap rounded-full bg-ink px-2 font-semibold text-meta text-surface shadow-floating"
              style={{ left: pin.x, top: pin.y }}
            >
              {pinned?.label ?? words.seats.yours}
            </span>
          )}
        </div>
      </div>
      <div className="absolute right-2 bottom-2 z-1 flex gap-1 sm:static sm:flex-col sm:justify-end sm:p-1.5">
        <Key icon={Plus} aria-label={zoomText.in} onClick={acts?.zoomIn} />
        <Key icon={Minus} aria-label={zoomText.out} onClick={acts?.zoomOut} />
        <Key icon={Maximize} aria-label={zoomText.wholeHouse} onClick={acts?.showAll} />
      </div>
    </div>
  )
}

function Legend({ sale: { stocks, plan }, words: { named, money, seats, kinds } }: SeatMapProps) {
  const zones = stocks.flatMap(({ type, colour, whyNot }) =>
    colour === undefined || whyNot
      ? []
      : [{ look: colour, words: `${named(type.name)} ${money(priceFor(type).priceMinor)}` }],
  )
  const entries = [
    ...zones,
    { look: 'bg-seat-ours', words: seats.yours },
    { look: 'bg-seat-sold', words: seats.taken },
  ]
  return (
    <ul className="flex flex-wrap gap-x-3 border-line border-t px-3 py-1.5 text-meta">
      {entries.map(({ look, words }) => (
        <li key={words} className="flex items-center gap-1.5">
          <Swatch look={look} />
          {words}
        </li>
      ))}
      {markedKindsIn(plan).map(kind => (
        <li key={kind} className="flex items-center gap-1.5">
          <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
            {marks[kind]}
          </svg>
          {kinds[kind]}
        </li>
      ))}
    </ul>
  )
}
