import { angleOf, labelOf } from '../seat-plan/plan'
import { toScreen } from './camera'
import { type CanvasContext, isPlain, pitchOf, type Scene } from './scene'

/** A seat number is squeezed to fit if it is at most this many times as wide as the available space. */
const widestSqueeze = 1.4
/** The width of a digit, relative to the font size. Measuring every number would be slow. */
const digitWidth = 0.6
const smallestDigitPx = 9
/** The space between a number and the edge of its seat, in pitches. */
const numberMargin = 0.06
/** The corner radius, as a fraction of the seat's width. */
const roundness = 0.28

/** The relative size of a wheelchair space that is drawn over other seats. */
const badgeSize = 0.72

/** A shape's drawing style. Lengths are in CSS pixels. `farOut` is the only colour used when seats are plain squares. */
export interface Ink {
  fill?: string | undefined
  line?: string | undefined
  width?: number
  dash?: number[]
  farOut?: string
}

/** Traces a shape around each seat, rotated with its row, into a single path. Lengths in `trace` are in CSS pixels. */
function shape(ctx: CanvasContext, scene: Scene, seats: readonly number[], trace: (pitch: number) => void) {
  const { plan, camera } = scene
  const pitch = pitchOf(scene)
  // The canvas's only transform is the pixel ratio. Each point keeps the transform that was active when it was added.
  const ratio = ctx.getTransform().a
  ctx.beginPath()
  for (const index of seats) {
    const { x, y } = toScreen(camera, plan.x[index] ?? 0, plan.y[index] ?? 0)
    const angle = angleOf(plan, index)
    const along = ratio * Math.cos(angle)
    const across = ratio * Math.sin(angle)
    ctx.setTransform(along, across, -across, along, ratio * x, ratio * y)
    trace(plan.badges.has(index) ? pitch * badgeSize : pitch)
  }
  ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
}

/**
 * When zoomed out, a seat is only a few pixels wide. It is drawn without rotation or rounded corners, and without an
 * outline, which would hide the fill.
 */
function plainSquare(ctx: CanvasContext, scene: Scene, seats: readonly number[], half: number, fill: string) {
  const { plan, camera } = scene
  const own = half * pitchOf(scene)
  ctx.fillStyle = fill
  for (const index of seats) {
    const { x, y } = toScreen(camera, plan.x[index] ?? 0, plan.y[index] ?? 0)
    ctx.fillRect(x - own, y - own, 2 * own, 2 * own)
  }
}

function ink(ctx: CanvasContext, { fill, line, width = 1, dash = [] }: Ink) {
  if (fill) {
    ctx.fillStyle = fill
    ctx.fill()
  }
  if (line) {
    ctx.strokeStyle = line
    ctx.lineWidth = width
    ctx.setLineDash(dash)
    ctx.stroke()
    ctx.setLineDash([])
  }
}

export function square(ctx: CanvasContext, scene: Scene, seats: readonly number[], half: number, how: Ink) {
  if (isPlain(scene)) return plainSquare(ctx, scene, seats, half, how.farOut ?? how.fill ?? '')
  shape(ctx, scene, seats, pitch => {
    // Half of a stroke lies outside the shape. Subtract that half, or seats with thick rings would look larger.
    const own = half * pitch - (how.line ? (how.width ?? 1) / 2 : 0)
    ctx.roundRect(-own, -own, 2 * own, 2 * own, own * 2 * roundness)
  })
  ink(ctx, how)
}

/** Like `square`, but round. */
export function disc(ctx: CanvasContext, scene: Scene, seats: readonly number[], half: number, how: Ink) {
  if (isPlain(scene)) return plainSquare(ctx, scene, seats, half, how.farOut ?? how.fill ?? '')
  shape(ctx, scene, seats, pitch => {
    const own = half * pitch - (how.line ? (how.width ?? 1) / 2 : 0)
    ctx.moveTo(own, 0)
    ctx.arc(0, 0, own, 0, 2 * Math.PI)
  })
  ink(ctx, how)
}

export function circle(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  radius: number,
  line: string | undefined,
) {
  shape(ctx, scene, seats, pitch => {
    ctx.moveTo(radius * pitch, 0)
    ctx.arc(0, 0, radius * pitch, 0, 2 * Math.PI)
  })
  ink(ctx, { line, width: 1.4 })
}

export function dot(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  radius: number,
  fill: string,
) {
  shape(ctx, scene, seats, pitch => {
    ctx.moveTo(radius * pitch, 0)
    ctx.arc(0, 0, radius * pitch, 0, 2 * Math.PI)
  })
  ink(ctx, { fill })
}

export function cross(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  half: number,
  line: string,
) {
  shape(ctx, scene, seats, pitch => {
    const own = half * pitch
    ctx.moveTo(-own, -own)
    ctx.lineTo(own, own)
    ctx.moveTo(own, -own)
    ctx.lineTo(-own, own)
  })
  ink(ctx, { line, width: 1.2 })
}

/** Draws a stroke from the bottom left to the top right, which marks a restricted view. */
export function slash(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  half: number,
  line: string,
) {
  shape(ctx, scene, seats, pitch => {
    ctx.moveTo(-half * pitch, half * pitch)
    ctx.lineTo(half * pitch, -half * pitch)
  })
  ink(ctx, { line, width: 1.6 })
}

/** Draws clock hands at three o'clock. */
export function clockHands(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  length: number,
  line: string,
) {
  shape(ctx, scene, seats, pitch => {
    const own = length * pitch
    ctx.moveTo(0, -own)
    ctx.lineTo(0, 0)
    ctx.lineTo(own, 0)
  })
  ink(ctx, { line, width: 1.4 })
}

/** Fills the lower right half of each seat. */
export function corner(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  half: number,
  fill: string,
) {
  shape(ctx, scene, seats, pitch => {
    const own = half * pitch
    ctx.moveTo(own, -own)
    ctx.lineTo(own, own)
    ctx.lineTo(-own, own)
  })
  ink(ctx, { fill })
}

/** Draws each seat's number inside its outline. Longer numbers get smaller digits. @param half half a seat's width */
export function numbers(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  half: number,
  colour: string | undefined,
) {
  const numberOf = (index: number) => labelOf(scene.plan, index)
  const room = (half - numberMargin) * 2 * pitchOf(scene)
  for (const digits of new Set(seats.map(index => numberOf(index).length))) {
    const own = seats.filter(index => numberOf(index).length === digits)
    words(ctx, scene, own, numberOf, colour, { room, digits })
  }
}

/** Centres a text on each seat. `room` is its greatest width in CSS pixels, and `digits` is its length. */
export function words(
  ctx: CanvasContext,
  scene: Scene,
  seats: readonly number[],
  textOf: (index: number) => string,
  colour: string | undefined,
  { room, digits } = { room: pitchOf(scene) * 0.82, digits: 1 },
) {
  const { plan, camera, palette } = scene
  const fitting = room / (digits * digitWidth)
  const height = Math.min(15, Math.max(10, pitchOf(scene) * 0.5), Math.max(smallestDigitPx, fitting))
  // A number that is still too long is squeezed a little or left out, but the tooltip and the basket show it.
  if (height > fitting * widestSqueeze) return
  ctx.font = `650 ${height}px ${palette.font}`
  ctx.fillStyle = colour ?? palette.ink
  ctx.textAlign = 'center'
  ctx.textBaseline = 'middle'
  for (const index of seats) {
    const { x, y } = toScreen(camera, plan.x[index] ?? 0, plan.y[index] ?? 0)
    ctx.fillText(textOf(index), x, y + height * 0.06, room)
  }
}
