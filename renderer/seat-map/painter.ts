import { type Camera, type Size, sameCamera } from './camera'
import { paintPicture, repaintSeats } from './paint'
import { type Scene, type SeatMapModel, sectionsInstead } from './scene'

/**
 * Draws a seating plan of any size. When the camera moves, the previous picture is moved and scaled immediately.
 * Meanwhile, a new picture is drawn on a back canvas, using a few milliseconds of each frame.
 */
export interface MapPainter {
  /** Sets a new plan, theme, filter or size. */
  show(picture: SeatMapModel, size: Size): void
  /** Sets a new camera. */
  move(camera: Camera): void
  /** Redraws the changed seats. If there are only a few, it does so immediately. */
  refresh(): void
  close(): void
}

/** The time budget for drawing in one frame. */
const drawingMs = 1.5
/** The extra margin drawn around the window, in CSS pixels, so that a small pan shows no gap. */
const beyond = 96
/** With more changed seats than this, a full redraw is faster. */
const wholeFromChanges = 300

interface Layer {
  canvas: HTMLCanvasElement
  /** The scene on the canvas, in canvas pixels; undefined until the first draw. */
  scene?: Scene
  size: Size
}

interface Job {
  picture: SeatMapModel
  layer: Layer
  scene: Scene
  steps: Generator<void, void>
  /** Seats that changed during the job, possibly after they had been drawn. */
  late: number[]
}

/** Creates its own canvases in `box`, and calls `onPainted` whenever a new picture is shown. */
export function createMapPainter(box: HTMLElement, onPainted?: () => void): MapPainter {
  let [front, back] = [layerIn(box), layerIn(box)]
  let wanted: { picture: SeatMapModel; size: Size; camera: Camera } | undefined
  let camera: Camera | undefined
  let drawn: { picture: SeatMapModel; size: Size; camera: Camera } | undefined
  let job: Job | undefined
  let isStale = false
  let frame = 0

  const schedule = () => {
    if (frame === 0) frame = requestAnimationFrame(draw)
  }

  function draw() {
    frame = 0
    if (!wanted) return
    const until = performance.now() + drawingMs
    if (job && job.picture !== wanted.picture) job = undefined
    takeChanges()
    if (!job && isDue()) job = begin(wanted)
    if (job && carryOn(job, until)) {
      job = undefined
      ;[front, back] = [back, front]
      onPainted?.()
    }
    place(front, wanted.camera)
    back.canvas.style.visibility = 'hidden'
    if (job || isDue()) schedule()
  }

  function isDue(): boolean {
    if (!wanted || !drawn) return true
    return (
      isStale ||
      drawn.picture !== wanted.picture ||
      drawn.size !== wanted.size ||
      !sameCamera(drawn.camera, wanted.camera)
    )
  }

  function takeChanges() {
    const changes = wanted?.picture.drawing.changes
    const changed = changes?.takeChanged() ?? []
    if (changed.length === 0) return
    job?.late.push(...changed)
    const { scene } = front
    if (!scene || scene.drawing.changes !== changes) return
    if (changed.length > wholeFromChanges || sectionsInstead(scene)) isStale = true
    else repaint(front, scene, changed)
  }

  function begin(now: NonNullable<typeof wanted>): Job {
    drawn = now
    isStale = false
    const scene = { ...now.picture, camera: cameraBeyond(now.camera) }
    const ctx = cleared(back, now.size)
    return { picture: now.picture, layer: back, scene, steps: paintPicture(ctx, scene, back.size), late: [] }
  }

  /** @returns whether the job is finished */
  function carryOn({ layer, scene, steps, late }: Job, until: number): boolean {
    while (!steps.next().done) if (performance.now() >= until) return false
    layer.scene = scene
    if (late.length > wholeFromChanges) isStale = true
    else if (late.length > 0 && !sectionsInstead(scene)) repaint(layer, scene, late)
    return true
  }

  return {
    show(picture, size) {
      if (!camera) return
      wanted = { picture, size, camera }
      schedule()
    },
    move(to) {
      camera = to
      if (!wanted) return
      wanted = { ...wanted, camera }
      schedule()
    },
    refresh() {
      takeChanges()
      if (job || isStale) schedule()
    },
    close() {
      cancelAnimationFrame(frame)
      front.canvas.remove()
      back.canvas.remove()
    },
  }
}

/** Offsets the camera for a canvas that starts `beyond` pixels outside the window. */
function cameraBeyond({ scale, left, top }: Camera): Camera {
  return { scale, left: left - beyond / scale, top: top - beyond / scale }
}

function layerIn(box: HTMLElement): Layer {
  const canvas = document.createElement('canvas')
  canvas.setAttribute('aria-hidden', 'true')
  canvas.className = 'pointer-events-none absolute top-0 left-0 origin-top-left'
  box.prepend(canvas)
  return { canvas, size: { width: 0, height: 0 } }
}

/** Clears the layer's canvas and sizes it to the drawn area at the screen's resolution. Its units are CSS pixels. */
function cleared(layer: Layer, { width, height }: Size): CanvasRenderingContext2D {
  const { canvas } = layer
  const ratio = window.devicePixelRatio
  layer.size = { width: width + 2 * beyond, height: height + 2 * beyond }
  const pixels = [Math.round(layer.size.width * ratio), Math.round(layer.size.height * ratio)] as const
  if (canvas.width !== pixels[0] || canvas.height !== pixels[1]) {
    ;[canvas.width, canvas.height] = pixels
    canvas.style.width = `${layer.size.width}px`
    canvas.style.height = `${layer.size.height}px`
  }
  const ctx = canvas.getContext('2d')
  if (!ctx) throw new Error('This browser draws on no canvas')
  ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
  ctx.clearRect(0, 0, layer.size.width, layer.size.height)
  return ctx
}

function repaint({ canvas }: Layer, scene: Scene, changed: readonly number[]) {
  const ctx = canvas.getContext('2d')
  if (ctx) repaintSeats(ctx, scene, changed)
}

/** Moves and scales the layer's canvas to match `camera`. */
function place({ canvas, scene }: Layer, camera: Camera) {
  if (!scene) return
  const own = scene.camera
  const x = (own.left - camera.left) * camera.scale
  const y = (own.top - camera.top) * camera.scale
  canvas.style.visibility = 'visible'
  canvas.style.transform = `translate(${x}px, ${y}px) scale(${camera.scale / own.scale})`
}
