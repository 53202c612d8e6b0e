import { Maximize, Minus, Plus } from 'lucide-react'
import { type MouseEvent, useCallback, useMemo } from 'react'
import { priceFor } from '../../../sale/rules/offers'
import { type Size, toPlan, toScreen, wholeVenue } from '../../../seat-map/camera'
import { mapActs } from '../../../seat-map/map-acts'
import { drawingOf } from '../../../seat-map/occupancy/drawing'
import { meansSeats } from '../../../seat-map/scene'
import { useGestures } from '../../../seat-map/use-gestures'
import { useMap } from '../../../seat-map/use-map'
import { seatAt } from '../../../seat-plan/plan'
import { classes } from '../../../ui/classes'
import { catalogue } from '../../../ui/text/language'
import { cardLook, Key } from '../parts/controls'
import { useWindow } from '../state/visit'
import { money, named, text } from '../words'
import { Swatch } from './prices'
import type { SeatsProps } from './seats'
import type { KioskSale } from './use-inventory'

/** How far a touch can be from a seat's centre and still hit it, in units of seat spacing. */
const hitReach = 0.7

/** The counter's seating plan, adapted for touch. A touch selects a seat, or zooms in if the seats are too small to hit. */
export function SeatMap(props: SeatsProps) {
  // The canvas also contains translated text.
  const language = useWindow(state => state.language)
  return (
    <div className={classes(cardLook, 'flex min-h-56 grow flex-col overflow-hidden')}>
      <Canvas key={language} {...props} />
      <Legend sale={props.sale} />
    </div>
  )
}

function Canvas({ sale: { plan, grid, board, lines, zoneColours }, onSeat }: SeatsProps) {
  const drawing = useMemo(() => drawingOf({ board, zoneColours, filter: undefined }), [board, zoneColours])
  const layOut = useCallback((size: Size) => ({ camera: wholeVenue(plan, size) }), [plan])
  const { boxRef, overRef, view, camera, size, outlines } = useMap({ plan, grid, drawing, layOut })
  useGestures(boxRef, view, {})
  const acts = view && mapActs({ plan, outlines, view, size, cursor: -1 })

  function onClick({ clientX, clientY, currentTarget, nativeEvent }: MouseEvent) {
    if (!view) return
    const box = currentTarget.getBoundingClientRect()
    const { x, y } = toPlan(view.camera, clientX - box.left, clientY - box.top)
    const isTouch = (nativeEvent as PointerEvent).pointerType !== 'mouse'
    const seat = grid.nearest(x, y, plan.pitch * hitReach)
    if (!meansSeats({ plan, camera: view.camera }, isTouch)) acts?.nearerTo(x, y, isTouch)
    else if (seat !== undefined) onSeat(seat)
  }

  const own = lines.map(line => seatAt(plan, line)).findLast(seat => seat !== undefined)
  const pin =
    camera && own !== undefined && toScreen(camera, plan.x[own] ?? 0, (plan.y[own] ?? 0) - plan.pitch)
  const { zoomText } = catalogue
  return (
    <div className="flex min-h-0 grow bg-ground">
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: keys and screen readers choose in the list of seats */}
      <div
        ref={boxRef}
        role="img"
        aria-label={text.seats.map}
        onClick={onClick}
        className="relative min-w-0 grow cursor-pointer touch-none overflow-hidden"
      >
        <div ref={overRef} className="pointer-events-none absolute inset-0 z-1 origin-top-left">
          {pin && (
            <span
              className="-translate-x-1/2 -translate-y-full absolute whitespace-nowrap rounded-full bg-ink px-2 font-semibold text-meta text-surface shadow-floating"
              style={{ left: pin.x, top: pin.y }}
            >
              {text.seats.yours}
            </span>
          )}
        </div>
      </div>
      <div className="grid content-end gap-1 p-1.5">
        <Key icon={Plus} aria-label={zoomText.in} onClick={acts?.zoomIn} />
        <Key icon={Minus} aria-label={zoomText.out} onClick={acts?.zoomOut} />
        <Key icon={Maximize} aria-label={zoomText.wholeHouse} onClick={acts?.showAll} />
      </div>
    </div>
  )
}

function Legend({ sale: { stocks, event } }: { sale: KioskSale }) {
  const zones = stocks.flatMap(({ type, colour }) =>
    colour === undefined
      ? []
      : [{ look: colour, words: `${named(type.name)} ${money(priceFor(type).priceMinor, event.currency)}` }],
  )
  const entries = [
    ...zones,
    { look: 'bg-seat-ours', words: text.seats.yours },
    { look: 'bg-seat-sold', words: text.seats.taken },
  ]
  return (
    <ul className="flex flex-wrap gap-x-3 border-line border-t px-3 py-1.5 text-meta">
      {entries.map(({ look, words }) => (
        <li key={words} className="flex items-center gap-1.5">
          <Swatch look={look} />
          {words}
        </li>
      ))}
    </ul>
  )
}
