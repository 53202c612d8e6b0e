import { type RefObject, useEffect, useRef } from 'react'
import type { MapViewport } from './map-view'

/** The selection rectangle being dragged, in pixels from the map's corner. */
export interface Frame {
  left: number
  top: number
  width: number
  height: number
}

export interface GestureHandlers {
  /** Called as a Shift-drag rectangle changes, and with undefined when it is cancelled. */
  onFrame?(frame: Frame | undefined): void
  /** The pointer was released, completing the rectangle. */
  onFramed?(frame: Frame): void
  /** Called on a long press, to show details for this point (in window pixels). No click follows when the finger is lifted. */
  onRest?(point: { clientX: number; clientY: number }): void
  /**
   * Called when a drag with the primary button or a finger begins at `start`. If it returns undefined, the map pans. A
   * map with this handler can also be panned with the right button.
   */
  dragFrom?(start: PointerPosition, event: PointerEvent): Drag | undefined
}

/** Handlers for a drag that does something other than pan. Points are in pixels from the map's corner. */
export interface Drag {
  move(to: PointerPosition): void
  drop(at: PointerPosition): void
  cancel(): void
}

interface PointerPosition {
  x: number
  y: number
}

/** A movement of fewer pixels than this is not a drag, because hands tremble and a finger rolls as it lands. */
const slack = { mouse: 4, touch: 12 }
/** A touch that lasts this long is a long press. */
const restMs = 450
/** One wheel notch zooms in by a fifth. A touchpad pinch sends many small deltas. */
const zoomPerPixel = { wheel: 0.0018, pinch: 0.012 }

/**
 * Dragging pans, without inertia. The wheel zooms; two fingers zoom and pan. Shift-drag draws a rectangle. A long press
 * shows a seat's details.
 */
export function useGestures(
  boxRef: RefObject<HTMLElement | null>,
  view: MapViewport | undefined,
  handlers: GestureHandlers,
): void {
  const latest = useRef(handlers)
  useEffect(() => {
    latest.current = handlers
  })
  useEffect(() => {
    const box = boxRef.current
    return box && view ? listen(box, view, () => latest.current) : undefined
  }, [boxRef, view])
}

function framing(start: PointerPosition, handlers: () => GestureHandlers): Drag {
  const frameTo = (point: PointerPosition): Frame => ({
    left: Math.min(start.x, point.x),
    top: Math.min(start.y, point.y),
    width: Math.abs(point.x - start.x),
    height: Math.abs(point.y - start.y),
  })
  return {
    move: to => handlers().onFrame?.(frameTo(to)),
    drop: at => handlers().onFramed?.(frameTo(at)),
    cancel: () => handlers().onFrame?.(undefined),
  }
}

function listen(box: HTMLElement, view: MapViewport, handlers: () => GestureHandlers): () => void {
  const ending = new AbortController()
  const { signal } = ending
  const down = new Map<number, PointerPosition>()
  let start: PointerPosition = { x: 0, y: 0 }
  let doing: 'nothing' | 'pressing' | 'panning' | 'pinching' = 'nothing'
  let drag: Drag | undefined
  let pressed = { withShift: false, isMain: true }
  let wasMoved = false
  let resting: ReturnType<typeof setTimeout> | undefined

  const pointOf = (event: MouseEvent): PointerPosition => {
    const { left, top } = box.getBoundingClientRect()
    return { x: event.clientX - left, y: event.clientY - top }
  }

  function dragOf(event: PointerEvent): Drag | undefined {
    const own = handlers()
    if (!pressed.isMain) return undefined
    if (own.dragFrom) return own.dragFrom(start, event)
    return pressed.withShift ? framing(start, handlers) : undefined
  }

  function cancelDrag() {
    drag?.cancel()
    drag = undefined
  }

  function onDown(event: PointerEvent) {
    if (event.button > (handlers().dragFrom ? 2 : 1)) return
    down.set(event.pointerId, pointOf(event))
    wasMoved = false
    clearTimeout(resting)
    if (down.size === 1) {
      if (event.pointerType === 'touch') resting = setTimeout(rest, restMs, event)
      start = pointOf(event)
      pressed = { withShift: event.shiftKey, isMain: event.button === 0 }
      doing = 'pressing'
    } else {
      cancelDrag()
      doing = 'pinching'
      wasMoved = true
    }
  }

  function rest({ clientX, clientY }: PointerEvent) {
    if (doing !== 'pressing') return
    wasMoved = true
    handlers().onRest?.({ clientX, clientY })
  }

  function onMove(event: PointerEvent) {
    const before = down.get(event.pointerId)
    if (!before) return
    const point = pointOf(event)
    const own = event.pointerType === 'touch' ? slack.touch : slack.mouse
    if (doing === 'pressing' && Math.hypot(point.x - start.x, point.y - start.y) > own) {
      clearTimeout(resting)
      drag = dragOf(event)
      doing = 'panning'
      wasMoved = true
      box.setPointerCapture(event.pointerId)
    }
    if (drag) drag.move(point)
    else if (doing === 'panning') view.pan(point.x - before.x, point.y - before.y)
    else if (doing === 'pinching') pinch(event.pointerId, before, point)
    if (doing !== 'pressing') down.set(event.pointerId, point)
  }

  function pinch(pointerId: number, before: PointerPosition, point: PointerPosition) {
    const [other] = [...down].filter(([id]) => id !== pointerId).map(([, own]) => own)
    if (!other) return
    const middle = { x: (point.x + other.x) / 2, y: (point.y + other.y) / 2 }
    view.pan((point.x - before.x) / 2, (point.y - before.y) / 2)
    const apart = Math.hypot(before.x - other.x, before.y - other.y)
    if (apart > 0) view.zoom(Math.hypot(point.x - other.x, point.y - other.y) / apart, middle.x, middle.y)
  }

  function onUp(event: PointerEvent) {
    if (!down.delete(event.pointerId)) return
    clearTimeout(resting)
    if (event.type === 'pointerup') drag?.drop(pointOf(event))
    else drag?.cancel()
    drag = undefined
    doing = down.size > 0 ? 'panning' : 'nothing'
  }

  function onWheel(event: WheelEvent) {
    event.preventDefault()
    const { x, y } = pointOf(event)
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 30 : 1
    const perPixel = event.ctrlKey ? zoomPerPixel.pinch : zoomPerPixel.wheel
    if (event.deltaX !== 0) view.pan(-event.deltaX * unit, 0)
    if (event.deltaY !== 0) view.zoom(Math.exp(-event.deltaY * unit * perPixel), x, y)
  }

  box.addEventListener('pointerdown', onDown, { signal })
  box.addEventListener('pointermove', onMove, { signal })
  box.addEventListener('pointerup', onUp, { signal })
  box.addEventListener('pointercancel', onUp, { signal })
  box.addEventListener('wheel', onWheel, { signal, passive: false })
  // Suppress the context menu, because a long press shows the seat's tooltip and the right button can pan the map.
  const hasMenu = () => resting === undefined && !handlers().dragFrom
  box.addEventListener('contextmenu', event => hasMenu() || event.preventDefault(), { signal })
  // Suppress the click that ends a drag.
  box.addEventListener('click', event => wasMoved && event.stopPropagation(), { signal, capture: true })
  // Escape cancels the drag and does nothing else.
  window.addEventListener(
    'keydown',
    event => {
      if (event.key !== 'Escape' || !drag) return
      event.stopPropagation()
      event.preventDefault()
      doing = 'nothing'
      down.clear()
      cancelDrag()
    },
    { signal, capture: true },
  )
  return () => {
    clearTimeout(resting)
    ending.abort()
  }
}
