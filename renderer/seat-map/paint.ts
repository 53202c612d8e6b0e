import type { BoundingBox } from '../seat-plan/plan'
import { grown, type Size, toPlan, toScreen } from './camera'
import { paintFixtures } from './paint-fixtures'
import { type CanvasContext, isPlain, pitchOf, type Scene, sectionsInstead, wordPx } from './scene'
import { leastPitch, type PlanLabel } from './section-names'

/** How far a seat can extend from its centre, in pitches, including its ring and rotation. */
const reach = 0.9
/** Half the width of the longest section name, in pitches. */
const longestWord = 8
/** How many plain squares, detailed seats or labels to draw between checks of the frame's time budget. */
const atOnce = { plain: 512, other: 96, words: 64 }

/** Draws the whole picture in small steps, so that the caller can spread the work over frames. */
export function* paintPicture(ctx: CanvasContext, scene: Scene, size: Size): Generator<void, void> {
  ctx.textAlign = 'center'
  ctx.textBaseline = 'middle'
  ctx.lineWidth = 1
  paintFixtures(ctx, scene)
  yield
  const drawSections = sectionsInstead(scene)
  if (drawSections) return yield* drawSections(ctx, scene, size)
  const from = toPlan(scene.camera, 0, 0)
  const to = toPlan(scene.camera, size.width, size.height)
  const box = { left: from.x, top: from.y, right: to.x, bottom: to.y }
  yield* paintLabels(ctx, scene, box)
  yield* paintSeats(ctx, scene, box)
  if (pitchOf(scene) < leastPitch) yield* paintNamesOnSections(ctx, scene)
}

/** If there is no room for names between the sections, draws each name on top of its section, if the section is wide enough. */
function* paintNamesOnSections(
  ctx: CanvasContext,
  { plan, outlines, camera, palette, words }: Scene,
): Generator<void, void> {
  ctx.font = `600 11px ${palette.font}`
  ctx.lineJoin = 'round'
  ctx.lineWidth = 3
  ctx.strokeStyle = palette.surface
  ctx.fillStyle = palette.inkStrong
  for (const [n, { area, box, x, y }] of outlines.entries()) {
    const name = words.named(plan.areas[area]?.name ?? '')
    const at = toScreen(camera, x, y)
    if (ctx.measureText(name).width > (box.right - box.left) * camera.scale) continue
    ctx.strokeText(name, at.x, at.y)
    ctx.fillText(name, at.x, at.y)
    if (n % atOnce.words === 0) yield
  }
}

function* paintLabels(ctx: CanvasContext, scene: Scene, box: BoundingBox): Generator<void, void> {
  yield* paintLabelsOf('row', ctx, scene, box)
  yield* paintLabelsOf('section', ctx, scene, box)
}

/** Draws the labels of one kind in `box`. The font is set only once, because setting it takes longer than drawing a label. */
function* paintLabelsOf(
  kind: PlanLabel['kind'],
  ctx: CanvasContext,
  scene: Scene,
  box: BoundingBox,
): Generator<void, void> {
  const { camera, palette, labels } = scene
  ctx.fillStyle = kind === 'row' ? palette.inkFaint : palette.ink
  ctx.font =
    kind === 'row'
      ? `500 ${wordPx(scene, 11)}px ${palette.font}`
      : `600 ${wordPx(scene, 12)}px ${palette.font}`
  const pitch = pitchOf(scene)
  let drawn = 0
  for (const { kind: own, text, x, y, fromPitch } of labels) {
    if (own !== kind || pitch < fromPitch) continue
    if (x < box.left || x > box.right || y < box.top || y > box.bottom) continue
    const at = toScreen(camera, x, y)
    ctx.fillText(text, at.x, at.y)
    if (++drawn % atOnce.words === 0) yield
  }
  yield
}

function* paintSeats(ctx: CanvasContext, scene: Scene, box: BoundingBox): Generator<void, void> {
  const seats: number[] = []
  scene.grid.within(grown(box, reach * scene.plan.pitch), index => seats.push(index))
  yield
  yield* drawSeats(ctx, scene, seats)
}

/** Redraws only the `changed` seats and the neighbours and labels that they overlap. */
export function repaintSeats(ctx: CanvasContext, scene: Scene, changed: readonly number[]) {
  const { plan, grid, camera } = scene
  const half = reach * plan.pitch
  const ratio = ctx.getTransform().a
  const touched = new Set<number>()
  const all = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity }
  ctx.save()
  ctx.beginPath()
  for (const index of changed) {
    const x = plan.x[index] ?? 0
    const y = plan.y[index] ?? 0
    const from = toScreen(camera, x - half, y - half)
    const to = toScreen(camera, x + half, y + half)
    // Clip at whole canvas pixels: an edge inside a pixel would leave a line across the neighbours.
    const [left, top] = [from.x, from.y].map(at => Math.floor(at * ratio) / ratio)
    const [right, bottom] = [to.x, to.y].map(at => Math.ceil(at * ratio) / ratio)
    ctx.rect(left ?? 0, top ?? 0, (right ?? 0) - (left ?? 0), (bottom ?? 0) - (top ?? 0))
    grid.within(grown({ left: x, right: x, top: y, bottom: y }, 2 * half), near => touched.add(near))
    all.left = Math.min(all.left, x)
    all.right = Math.max(all.right, x)
    all.top = Math.min(all.top, y)
    all.bottom = Math.max(all.bottom, y)
  }
  ctx.clip()
  ctx.clearRect(0, 0, ctx.canvas.width, ctx.canvas.height)
  paintFixtures(ctx, scene)
  for (const _ of paintLabels(ctx, scene, grown(all, longestWord * plan.pitch)));
  for (const _ of drawSeats(ctx, scene, [...touched]));
  ctx.restore()
}

function* drawSeats(ctx: CanvasContext, scene: Scene, seats: readonly number[]): Generator<void, void> {
  const { drawing } = scene
  const groups: number[][] = Array.from({ length: drawing.groupCount }, () => [])
  const groupOf = drawing.grouping()
  for (const index of seats) groups[groupOf(index)]?.push(index)
  yield
  const step = isPlain(scene) ? atOnce.plain : atOnce.other
  for (const [own, group] of groups.entries()) {
    for (let at = 0; at < group.length; at += step) {
      drawing.draw(ctx, scene, own, group.length > step ? group.slice(at, at + step) : group)
      yield
    }
  }
}
