import { boxAround, type Corners, middleOf, pointsOf } from '#shared/halls/edits/geometry'
import { toScreen } from './camera'
import { type CanvasContext, pitchOf, type Scene, wordPx } from './scene'

interface FixtureStyle {
  fill: string
  line: string
  dash?: number[]
}

/** The width of an aisle that is drawn as a line, in pitches. */
const aisleWidth = 0.9
/** The minimum pitch, in CSS pixels, at which doors, tables and other small fixtures are labelled. */
const smallLabelsFromPitch = 4

/** Draws everything that is not a seat: aisles, standing areas, tables, stages and doors. */
export function paintFixtures(ctx: CanvasContext, scene: Scene): void {
  const { plan, palette } = scene
  const { named, planText } = scene.words
  const solid = { fill: palette.stage, line: palette.line }
  const hasLabels = pitchOf(scene) >= smallLabelsFromPitch
  ctx.save()
  ctx.lineJoin = 'round'
  ctx.lineCap = 'round'
  for (const { kind, points } of plan.fixtures) if (kind === 'aisle') paintAisle(ctx, scene, points)
  for (const { name, capacity, points } of plan.standing) {
    paintShape(ctx, scene, points, { ...palette.standing, dash: [4, 4] })
    write(ctx, scene, points, [named(name), planText.places(capacity)])
  }
  for (const { label, points } of plan.stages) {
    paintShape(ctx, scene, points, solid)
    write(ctx, scene, points, [named(label)])
  }
  for (const { kind, label, points } of plan.fixtures) {
    if (kind !== 'aisle') paintShape(ctx, scene, points, kind === 'door' ? palette.door : solid)
    if (hasLabels && label && !(kind === 'other' && isNarrow(points)))
      write(ctx, scene, points, [named(label)])
  }
  ctx.restore()
}

/** If a shape is as narrow as a pillar, its label would cover the seats beside it. */
function isNarrow(points: Corners): boolean {
  const { left, right } = boxAround(pointsOf(points))
  return points.length > 2 && right - left < 2.5
}

function trace(ctx: CanvasContext, { camera }: Scene, points: Corners) {
  ctx.beginPath()
  for (const [x, y] of points) {
    const at = toScreen(camera, x, y)
    ctx.lineTo(at.x, at.y)
  }
  if (points.length > 2) ctx.closePath()
}

function paintShape(
  ctx: CanvasContext,
  scene: Scene,
  points: Corners,
  { fill, line, dash = [] }: FixtureStyle,
) {
  trace(ctx, scene, points)
  ctx.fillStyle = fill
  ctx.strokeStyle = line
  ctx.lineWidth = points.length > 2 ? 1 : 3
  ctx.setLineDash(dash)
  ctx.fill()
  ctx.stroke()
}

function paintAisle(ctx: CanvasContext, scene: Scene, points: Corners) {
  trace(ctx, scene, points)
  ctx.fillStyle = scene.palette.aisle
  ctx.strokeStyle = scene.palette.aisle
  ctx.lineWidth = aisleWidth * pitchOf(scene)
  if (points.length > 2) ctx.fill()
  else ctx.stroke()
}

/** Writes `lines` in the centre of a shape, the first in bold. Omits any later lines that do not fit. */
function write(ctx: CanvasContext, scene: Scene, points: Corners, lines: readonly string[]) {
  const { camera, palette } = scene
  const box = boxAround(pointsOf(points))
  const middle = middleOf(box)
  const { x, y } = toScreen(camera, middle.x, middle.y)
  const px = wordPx(scene, 12)
  const step = px * 1.25
  const isArea = points.length > 2
  const shown =
    isArea && (box.bottom - box.top) * camera.scale < step * lines.length ? lines.slice(0, 1) : lines
  ctx.fillStyle = palette.ink
  for (const [n, line] of shown.entries()) {
    ctx.font = `${n === 0 ? 600 : 400} ${px}px ${palette.font}`
    ctx.fillText(line, x, y + (n - (shown.length - 1) / 2) * step)
  }
}
