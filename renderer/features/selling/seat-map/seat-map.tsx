import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useState,
} from 'react'
import { type Size, toPlan } from '../../../seat-map/camera'
import type { GridIndex } from '../../../seat-map/grid-index'
import { mapActs } from '../../../seat-map/map-acts'
import { mapWords } from '../../../seat-map/map-words'
import { type Board, standingOf } from '../../../seat-map/occupancy/board'
import { drawingOf } from '../../../seat-map/occupancy/drawing'
import { clearFilter, useMapFilter } from '../../../seat-map/occupancy/filter'
import { look } from '../../../seat-map/occupancy/looks'
import { useBoard } from '../../../seat-map/occupancy/use-board'
import { outlineAt } from '../../../seat-map/outlines'
import { walked } from '../../../seat-map/roving'
import { meansSeats } from '../../../seat-map/scene'
import { SeatOptions, type SeatOptionsProps, seatOptionId } from '../../../seat-map/seat-options'
import { besideSeat, SeatTip } from '../../../seat-map/seat-tip'
import type { SeatWords } from '../../../seat-map/seat-words'
import { type Frame, useGestures } from '../../../seat-map/use-gestures'
import { useMap } from '../../../seat-map/use-map'
import { ZoomButtons, type ZoomPlace } from '../../../seat-map/zoom-buttons'
import { areaOf, rowOf, type SeatPlan } from '../../../seat-plan/plan'
import { classes } from '../../../ui/classes'
import { loadedLater, Nothing } from '../../../ui/loaded-later'
import { mapText, named, placeText } from '../../../ui/text'
import { useDesk } from '../desk'
import { type ChosenSeats, chosenOf, seatsBetween, seatsInFrame } from './choosing'
import { offerMap } from './current-map'
import { Framed } from './framed'
import { layOutWithLegend } from './legend-place'
import { RowPicker } from './row-picker'

const legend = () => import('./legend')
const Legend = loadedLater('Legend', legend, Nothing)
const LegendStrip = loadedLater('LegendStrip', legend, Nothing)
const ShowAll = loadedLater('ShowAll', legend, Nothing)

export interface SeatMapProps {
  plan: SeatPlan
  grid: GridIndex
  board: Board
  /** Each zone's palette colour, by zone index. */
  zoneColours: readonly number[]
  describe: (index: number) => SeatWords
  /** Holds or releases a seat. */
  onToggle: (index: number) => void
  /** Holds the available seats of a selection in one step. */
  onTake: (seats: ChosenSeats) => void
  /** Some seats belong to a sale whose outcome is unknown. */
  hasUnknown: boolean
  /** Renders the card that says who has a seat. */
  cardOf?(index: number, close: () => void): ReactNode
  /** Replaces the counter's legend. */
  legend?: ReactNode
}

/** The hit radius of a click around a seat's centre, in pitches. */
const hitReach = 0.62
/** The hit radius of a long press, in pitches. It is larger because the finger hides its target. */
const restReach = 1.5
/** How far outside a section a click can land and still count as a hit, in pixels. */
const sectionReach = 24
/** The room that a seat's card needs above the seat, in pixels. */
const cardHeight = 220
const nothing: ReadonlySet<number> = new Set()

/**
 * Renders the seating plan on a canvas. For keyboards and screen readers it adds a listbox, whose options are the seats
 * in the cursor's row. The arrow keys move across the whole plan, and Enter or Space selects a seat. Shift selects a
 * range from the previous seat, or a rectangle.
 */
export function SeatMap(props: SeatMapProps) {
  const { plan, grid, board, zoneColours, describe, onToggle, onTake, hasUnknown } = props
  const filter = useMapFilter(state => state.filter)
  const drawing = useMemo(() => drawingOf({ board, zoneColours, filter }), [board, zoneColours, filter])
  const layOut = useCallback((size: Size) => layOutWithLegend(plan, grid, size, hasTouch()), [plan, grid])
  const { boxRef, overRef, view, camera, layout, size, outlines } = useMap({
    plan,
    words: mapWords,
    grid,
    drawing,
    layOut,
  })
  const [hovered, setHovered] = useState<number>()
  const [cursor, setCursor] = useState(() => middleSeat(plan, grid))
  const [anchor, setAnchor] = useState<number>()
  const [cardAt, setCardAt] = useState<number>()
  const closeCard = useCallback(() => setCardAt(undefined), [])
  const showCard = useCallback((seat: number) => {
    setCursor(seat)
    setCardAt(seat)
  }, [])
  const [framed, setFramed] = useState<{ frame: Frame; chosen: ChosenSeats }>()
  const isWalking = useDesk(state => state.isWalking)
  const row = rowOf(plan, cursor)
  // Re-render only when the hovered seat or the seat at the cursor changes. Changes to other seats affect only the
  // canvas.
  useBoard(board, () => (hovered === undefined ? undefined : standingOf(board, hovered)))
  useBoard(board, () => (isWalking ? standingOf(board, cursor) : undefined))
  const acts = useMemo(
    () => view && mapActs({ plan, outlines, view, size, cursor }),
    [plan, outlines, view, size, cursor],
  )
  useEffect(() => acts && offerMap({ ...acts, board, describe, showCard }), [acts, board, describe, showCard])
  useEffect(() => clearFilter, [])
  useEffect(() => {
    // Hide the tooltip on a key press, because the pointer just happens to be resting on the seat.
    const onKeyDown = () => setHovered(undefined)
    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => window.removeEventListener('keydown', onKeyDown, { capture: true })
  }, [])
  const goToRow = useCallback((index: number) => setCursor(plan.rows[index]?.first ?? 0), [plan])

  const under = (event: Pick<MouseEvent, 'clientX' | 'clientY'>) => {
    const box = boxRef.current?.getBoundingClientRect()
    if (!box || !view) return undefined
    return toPlan(view.camera, event.clientX - box.left, event.clientY - box.top)
  }
  useGestures(boxRef, view, {
    onRest(point) {
      const at = under(point)
      if (at && view && meansSeats({ plan, camera: view.camera }, false))
        setHovered(grid.nearest(at.x, at.y, plan.pitch * restReach))
    },
    onFrame(frame) {
      if (frame && view) {
        const chosen = chosenOf(seatsInFrame(grid, view.camera, frame), board.looks)
        setFramed({ frame, chosen })
        board.pick(new Set(chosen.free))
      } else {
        setFramed(undefined)
        board.pick(nothing)
      }
      setHovered(undefined)
    },
    onFramed(frame) {
      if (view) onTake(chosenOf(seatsInFrame(grid, view.camera, frame), board.looks))
      setFramed(undefined)
      board.pick(nothing)
    },
  })

  const seatUnder = (event: MouseEvent) => {
    const at = under(event)
    if (!at || !view || !meansSeats({ plan, camera: view.camera }, isTouch(event))) return undefined
    return grid.nearest(at.x, at.y, plan.pitch * hitReach)
  }
  const take = (seat: number, upTo: boolean) => {
    setCursor(seat)
    setAnchor(seat)
    if (upTo && anchor !== undefined) onTake(chosenOf(seatsBetween(plan, grid, anchor, seat), board.looks))
    else onToggle(seat)
  }
  const onClick = (event: MouseEvent) => {
    const seat = seatUnder(event)
    const at = under(event)
    if (seat !== undefined) take(seat, event.shiftKey)
    else if (at && view && !meansSeats({ plan, camera: view.camera }, isTouch(event)))
      acts?.nearerTo(at.x, at.y, isTouch(event))
  }
  const onDoubleClick = (event: MouseEvent) => {
    const at = under(event)
    if (!at || !view || seatUnder(event) !== undefined) return
    const section = outlineAt(outlines, at.x, at.y, sectionReach / view.camera.scale)
    if (section) acts?.toSection(section)
    else acts?.showAll()
  }
  const walkTo = (seat: number) => {
    setCursor(seat)
    acts?.reveal(seat)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.altKey || event.metaKey) return
    const next = event.shiftKey ? undefined : walked(plan, cursor, event.key)
    if (next !== undefined) walkTo(next)
    else if ((event.key === 'Enter' && !event.repeat) || event.key === ' ') take(cursor, event.shiftKey)
    else return
    event.preventDefault()
  }

  const tipAt = hovered ?? (isWalking ? cursor : undefined)
  const zoom = (place: ZoomPlace) =>
    acts && <ZoomButtons acts={acts} isHome={view?.isHome ?? true} place={place} />
  return (
    <div className="relative min-h-0 grow overflow-hidden">
      <RowPicker plan={plan} row={plan.row[cursor] ?? 0} onRow={goToRow} />
      <div
        ref={boxRef}
        id={seatMapId}
        role="listbox"
        tabIndex={0}
        aria-label={placeText.row(named(areaOf(plan, cursor).name), row.label)}
        aria-description={mapText.keys}
        aria-multiselectable="true"
        aria-activedescendant={seatOptionId(cursor)}
        onKeyDown={onKeyDown}
        onFocus={() => {
          useDesk.setState({ isWalking: true })
          acts?.reveal(cursor)
        }}
        onBlur={() => useDesk.setState({ isWalking: false })}
        onPointerDown={() => setHovered(undefined)}
        onPointerMove={event => {
          if (event.pointerType === 'mouse') setHovered(event.buttons === 0 ? seatUnder(event) : undefined)
        }}
        onPointerLeave={event => event.pointerType === 'mouse' && setHovered(undefined)}
        onClick={onClick}
        onDoubleClick={onDoubleClick}
        className={classes(
          'absolute inset-0 touch-none overflow-hidden -outline-offset-2',
          hovered !== undefined && board.looks[hovered] !== look.notOnSale && 'cursor-pointer',
        )}
      >
        <div ref={overRef} className="pointer-events-none absolute inset-0 origin-top-left">
          {camera && (
            <LiveOptions
              board={board}
              camera={camera}
              row={row}
              cursor={isWalking ? cursor : cardAt}
              describe={describe}
            />
          )}
        </div>
      </div>
      {framed && <Framed {...framed} />}
      {view && tipAt !== undefined && tipAt !== cardAt && (
        <SeatTip plan={plan} camera={view.camera} size={size} index={tipAt} words={describe(tipAt)} />
      )}
      {camera && cardAt !== undefined && (
        <div
          key={cardAt}
          className="z-2"
          style={besideSeat({ plan, camera, size, index: cardAt }, cardHeight)}
        >
          {props.cardOf?.(cardAt, closeCard)}
        </div>
      )}
      {layout?.legend === 'corners' &&
        (props.legend ?? <Legend place="corners" {...{ board, hasUnknown }} />)}
      {layout?.legend === 'strip' && <LegendStrip {...{ board, hasUnknown }}>{zoom('row')}</LegendStrip>}
      <ShowAll />
      {layout?.legend === 'corners' && zoom('corner')}
      <LiveState words={isWalking ? describe(cursor) : undefined} />
    </div>
  )
}

/** The element that an arrow key focuses when no control has the focus. */
export const seatMapId = 'counter-seat-map'

/** The options of one row, kept up to date with the board. Other rows exist only on the canvas. */
function LiveOptions({ board, ...props }: Omit<SeatOptionsProps, 'plan' | 'standing'> & { board: Board }) {
  const { plan, looks } = board
  useBoard(board, () => standingOf(board, props.row.first, props.row.count))
  const standing = (index: number) => ({
    isTaken: looks[index] === look.ours,
    isOff: looks[index] !== look.ours && looks[index] !== look.free,
  })
  return <SeatOptions plan={plan} standing={standing} {...props} />
}

/** Announces to screen readers when the seat under the cursor changes state. */
function LiveState({ words }: { words: SeatWords | undefined }) {
  return (
    <p aria-live="polite" className="sr-only">
      {words?.state}
    </p>
  )
}

function isTouch({ nativeEvent }: MouseEvent): boolean {
  return nativeEvent instanceof PointerEvent && nativeEvent.pointerType === 'touch'
}

/** Whether the device has a touch screen, as most counters do. */
function hasTouch(): boolean {
  return matchMedia('(any-pointer: coarse)').matches
}

function middleSeat(plan: SeatPlan, grid: GridIndex): number {
  const { left, right, top, bottom } = plan.bounds
  const reach = Math.hypot(right - left, bottom - top)
  return grid.nearest((left + right) / 2, (top + bottom) / 2, reach) ?? 0
}
