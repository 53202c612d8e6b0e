import type { SeatPlan } from '../seat-plan/plan'
import { between, type Camera, kept, panned, type Size, sameCamera, toPlan, zoomed } from './camera'

/** The limits of the map's camera. */
export interface MapFrame {
  plan: Pick<SeatPlan, 'bounds' | 'pitch'>
  size: Size
  /** The view of the whole plan. */
  home: Camera
  /** The most zoomed-out view, if it is wider than `home`. */
  widest?: Camera | undefined
}

/**
 * The map's camera. It moves sixty times a second, so it is not kept in React state. The painter is notified immediately,
 * and `settled` is updated when the camera stops.
 */
export interface MapViewport {
  readonly camera: Camera
  readonly settled: Camera
  /** The view of the whole plan. */
  readonly home: Camera
  readonly isHome: boolean
  /** Sets a new plan or window size, and keeps the view's centre. */
  frame(frame: MapFrame): void
  pan(dx: number, dy: number): void
  /** @param x the fixed point of the zoom, in pixels from the map's corner */
  zoom(factor: number, x: number, y: number): void
  /** Animates to `camera` in under 150 ms, or jumps there if the system prefers reduced motion. */
  goTo(camera: Camera): void
  onMove(listener: () => void): () => void
  onSettle(listener: () => void): () => void
}

/** The camera counts as settled once it has not moved for this long. */
const restMs = 120
const flightMs = 140

export function createMapView(first: MapFrame): MapViewport {
  let frame = first
  let camera = first.home
  let settled = camera
  let flight = 0
  let rest: ReturnType<typeof setTimeout> | undefined
  const moving = new Set<() => void>()
  const settling = new Set<() => void>()

  function set(to: Camera) {
    const now = kept(frame.plan, to, frame.widest ?? frame.home, frame.size)
    if (sameCamera(now, camera)) return
    camera = now
    for (const listener of moving) listener()
    clearTimeout(rest)
    rest = setTimeout(settle, restMs)
  }

  function settle() {
    clearTimeout(rest)
    if (sameCamera(settled, camera)) return
    settled = camera
    for (const listener of settling) listener()
  }

  function stop() {
    cancelAnimationFrame(flight)
  }

  return {
    get camera() {
      return camera
    },
    get settled() {
      return settled
    },
    get home() {
      return frame.home
    },
    get isHome() {
      return camera.scale <= frame.home.scale * 1.001
    },
    frame(next) {
      const { home, size } = frame
      const wasHome = sameCamera(camera, home)
      const middle = toPlan(camera, size.width / 2, size.height / 2)
      frame = next
      stop()
      set(
        wasHome
          ? next.home
          : {
              scale: camera.scale,
              left: middle.x - next.size.width / 2 / camera.scale,
              top: middle.y - next.size.height / 2 / camera.scale,
            },
      )
      settle()
    },
    pan(dx, dy) {
      stop()
      set(panned(camera, dx, dy))
    },
    zoom(factor, x, y) {
      stop()
      set(zoomed(camera, factor, x, y))
    },
    goTo(goal) {
      stop()
      const from = camera
      const to = kept(frame.plan, goal, frame.widest ?? frame.home, frame.size)
      if (matchMedia('(prefers-reduced-motion: reduce)').matches) {
        set(to)
        settle()
        return
      }
      const start = performance.now()
      const step = () => {
        const part = Math.min(1, (performance.now() - start) / flightMs)
        set(part === 1 ? to : between(from, to, 1 - (1 - part) ** 3, frame.size))
        if (part < 1) flight = requestAnimationFrame(step)
        else settle()
      }
      step()
    },
    onMove: listener => added(moving, listener),
    onSettle: listener => added(settling, listener),
  }
}

function added<T>(to: Set<T>, item: T): () => void {
  to.add(item)
  return () => void to.delete(item)
}
