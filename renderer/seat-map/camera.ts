import type { BoundingBox, SeatPlan } from '../seat-plan/plan'

/** Maps the plan to the screen: a point `(x, y)` on the plan is drawn at `((x - left) * scale, (y - top) * scale)` px. */
export interface Camera {
  scale: number
  left: number
  top: number
}

export interface Size {
  width: number
  height: number
}

/** Room for row letters at the sides and for half a seat all round, in CSS pixels. */
const margin = { side: 30, top: 6, bottom: 10 }
/** The largest useful pitch (CSS pixels between seat centres) when fitting a plan or section. */
const largestPitch = 44
/** The pitch at maximum zoom, large enough for a finger. It applies even to a plan that fits on the screen. */
const nearestPitch = 60
/** The margin around a section when the map zooms in on it, in CSS pixels. */
const frameMargin = 36

/** Fits and centres the whole plan in `size`, leaving `bottomRoom` (CSS pixels) below it. */
export function wholeVenue(plan: Pick<SeatPlan, 'bounds' | 'pitch'>, size: Size, bottomRoom = 0): Camera {
  const bottomMargin = margin.bottom + bottomRoom
  const { bounds, pitch } = plan
  const width = bounds.right - bounds.left + pitch
  const height = bounds.bottom - bounds.top + pitch
  const scale = Math.max(
    0.01,
    Math.min(
      (size.width - 2 * margin.side) / width,
      (size.height - margin.top - bottomMargin) / height,
      largestPitch / pitch,
    ),
  )
  return {
    scale,
    left: (bounds.left + bounds.right) / 2 - size.width / 2 / scale,
    top: (bounds.top + bounds.bottom) / 2 - (size.height + margin.top - bottomMargin) / 2 / scale,
  }
}

export function toScreen({ scale, left, top }: Camera, x: number, y: number): { x: number; y: number } {
  return { x: (x - left) * scale, y: (y - top) * scale }
}

export function toPlan({ scale, left, top }: Camera, x: number, y: number): { x: number; y: number } {
  return { x: x / scale + left, y: y / scale + top }
}

/** The camera after dragging the plan by `dx` and `dy` pixels. */
export function panned({ scale, left, top }: Camera, dx: number, dy: number): Camera {
  return { scale, left: left - dx / scale, top: top - dy / scale }
}

/** The camera zoomed by `factor` around a fixed point of the screen. */
export function zoomed(camera: Camera, factor: number, x: number, y: number): Camera {
  const { x: planX, y: planY } = toPlan(camera, x, y)
  const scale = camera.scale * factor
  return { scale, left: planX - x / scale, top: planY - y / scale }
}

/** Centres `box` on the screen at the largest size that fits. */
export function framing(plan: Pick<SeatPlan, 'pitch'>, box: BoundingBox, size: Size): Camera {
  const width = box.right - box.left + plan.pitch
  const height = box.bottom - box.top + plan.pitch
  const scale = Math.min(
    (size.width - 2 * frameMargin) / width,
    (size.height - 2 * frameMargin) / height,
    largestPitch / plan.pitch,
  )
  return centred(scale, (box.left + box.right) / 2, (box.top + box.bottom) / 2, size)
}

export function centred(scale: number, x: number, y: number, size: Size): Camera {
  return { scale, left: x - size.width / 2 / scale, top: y - size.height / 2 / scale }
}

/** Clamps `camera` between the whole plan (`home`) and the maximum zoom, and keeps the plan in view. */
export function kept(
  plan: Pick<SeatPlan, 'bounds' | 'pitch'>,
  camera: Camera,
  home: Camera,
  size: Size,
): Camera {
  const nearest = Math.max(home.scale, nearestPitch / plan.pitch)
  const scale = Math.min(nearest, Math.max(home.scale, camera.scale))
  const middle = toPlan(camera, size.width / 2, size.height / 2)
  const homeMiddle = toPlan(home, size.width / 2, size.height / 2)
  // At every scale, the view may include the margin around the whole plan.
  const x = keptOn(middle.x, homeMiddle.x, size.width / home.scale, size.width / scale)
  const y = keptOn(middle.y, homeMiddle.y, size.height / home.scale, size.height / scale)
  return centred(scale, x, y, size)
}

/** Clamps the view's centre on one axis, so that the view stays within the fully zoomed-out view. */
function keptOn(middle: number, home: number, whole: number, seen: number): number {
  const play = Math.max(0, (whole - seen) / 2)
  return Math.min(home + play, Math.max(home - play, middle))
}

/** Interpolates between two cameras; `part` goes from 0 to 1. */
export function between(from: Camera, to: Camera, part: number, size: Size): Camera {
  const scale = from.scale * (to.scale / from.scale) ** part
  // The centre moves in step with the zoom, so that the target approaches in a straight line.
  const near = from.scale === to.scale ? part : (1 / from.scale - 1 / scale) / (1 / from.scale - 1 / to.scale)
  const a = toPlan(from, size.width / 2, size.height / 2)
  const b = toPlan(to, size.width / 2, size.height / 2)
  return centred(scale, a.x + (b.x - a.x) * near, a.y + (b.y - a.y) * near, size)
}

export function sameCamera(a: Camera, b: Camera): boolean {
  return a.scale === b.scale && a.left === b.left && a.top === b.top
}

/** Returns `box` enlarged on every side by the given number of plan units. */
export function grown(box: BoundingBox, by: number): BoundingBox {
  return { left: box.left - by, top: box.top - by, right: box.right + by, bottom: box.bottom + by }
}
