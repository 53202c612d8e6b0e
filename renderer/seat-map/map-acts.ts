import { rowOf, type SeatPlan } from '../seat-plan/plan'
import { centred, framing, type Size, toScreen } from './camera'
import type { MapViewport } from './map-view'
import { outlineAt, type SectionOutline } from './outlines'
import { meansSeats, pitchOf } from './scene'
import type { ZoomActs } from './zoom-buttons'

/** The keyboard actions for the displayed map, available wherever the focus is. */
export interface MapActs {
  zoomIn(): void
  zoomOut(): void
  /** Cycles through the zoom levels: the cursor's section, then the cursor's seat, then the whole plan. */
  nearer(): void
}

export interface MapMoves extends MapActs, ZoomActs {
  /** Zooms in on a point of the plan until the seats there can be clicked. */
  nearerTo(x: number, y: number, isTouch: boolean): void
  toSection(section: SectionOutline): void
  /** Brings a seat into view, zooming in far enough to make it visible. */
  reveal(seat: number): void
}

export interface MapActsOptions {
  plan: SeatPlan
  outlines: readonly SectionOutline[]
  view: MapViewport
  size: Size
  /** The seat under the keyboard cursor, or -1. */
  cursor: number
}

/** The zoom factor for one press of a key or button. */
const step = 1.5
/** Target pitches in pixels: large enough to show seat numbers (mouse), or for a finger (touch). */
const seatPitch = { mouse: 32, touch: 44 }
/** If a seat is closer to an edge than this many pixels, the map pans to bring it into view. */
const edge = 24

/** Camera actions for buttons, keys and clicks. */
export function mapActs({ plan, outlines, view, size, cursor }: MapActsOptions): MapMoves {
  const placeOf = (seat: number) => ({ x: plan.x[seat] ?? 0, y: plan.y[seat] ?? 0 })

  /** Zooms around the cursor's seat if it is visible, else around the centre. */
  function zoom(factor: number) {
    const { x, y } = toScreen(view.camera, placeOf(cursor).x, placeOf(cursor).y)
    const isSeen = cursor >= 0 && x >= 0 && y >= 0 && x <= size.width && y <= size.height
    const { camera } = view
    const around = isSeen ? { x, y } : { x: size.width / 2, y: size.height / 2 }
    const scale = camera.scale * factor
    view.goTo({
      scale,
      left: camera.left + around.x / camera.scale - around.x / scale,
      top: camera.top + around.y / camera.scale - around.y / scale,
    })
  }

  const toSeat = (x: number, y: number, pitch = seatPitch.mouse) =>
    view.goTo(centred(pitch / plan.pitch, x, y, size))

  function toSection({ box }: SectionOutline) {
    view.goTo(framing(plan, box, size))
  }

  const showAll = () => view.goTo(view.home)

  function nearerTo(x: number, y: number, isTouch: boolean) {
    const section = outlineAt(outlines, x, y, plan.pitch * 4)
    const camera = section && framing(plan, section.box, size)
    if (section && camera && meansSeats({ plan, camera }, isTouch)) toSection(section)
    else toSeat(x, y, isTouch ? seatPitch.touch : seatPitch.mouse)
  }

  return {
    zoomIn: () => zoom(step),
    zoomOut: () => zoom(1 / step),
    showAll,
    toSection,
    nearerTo,
    nearer() {
      const own = outlines.find(({ area }) => area === rowOf(plan, cursor).area)
      const { x, y } = placeOf(cursor)
      const atSection = own && framing(plan, own.box, size).scale
      if (atSection && view.camera.scale < atSection * 0.98) toSection(own)
      else if (pitchOf({ plan, camera: view.camera }) < seatPitch.mouse * 0.98) toSeat(x, y)
      else showAll()
    },
    reveal(seat) {
      const { x, y } = placeOf(seat)
      const { camera } = view
      const at = toScreen(camera, x, y)
      if (!meansSeats({ plan, camera }, false)) nearerTo(x, y, false)
      else if (at.x < edge || at.y < edge || at.x > size.width - edge || at.y > size.height - edge)
        view.goTo(centred(camera.scale, x, y, size))
    },
  }
}
