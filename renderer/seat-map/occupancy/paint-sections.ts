import { type Size, toScreen } from '../camera'
import type { SectionOutline } from '../outlines'
import type { CanvasContext, Scene } from '../scene'
import type { Board } from './board'
import type { MapFilter } from './filter'

const nameHeight = 11
const figureHeight = 11
/** How many sections to draw between checks of the frame's time budget. */
const atOnce = 8
/** The opacity of sections that are not highlighted. */
const dimmed = 0.25

/** The data and the highlight that sections are drawn from. */
export interface SectionsShown {
  board: Board
  /** The palette colour of each zone, by zone index. */
  zoneColours: readonly number[]
  filter: MapFilter | undefined
}

/**
 * When the map is zoomed out, draws each visible section as a shape with its name and the number of seats left. It draws
 * a few sections per step. Each shape is filled from the bottom in proportion to its available seats, and the rest is
 * grey.
 */
export function* paintSections(
  ctx: CanvasContext,
  scene: Scene,
  size: Size,
  shown: SectionsShown,
): Generator<void, void> {
  const inSight = scene.outlines.filter(outline => isInSight(scene, size, outline))
  for (const paint of [paintShape, paintWords]) {
    for (const [n, outline] of inSight.entries()) {
      ctx.globalAlpha = isLit(scene, shown, outline) ? 1 : dimmed
      paint(ctx, scene, shown, outline)
      ctx.globalAlpha = 1
      if (n % atOnce === atOnce - 1) yield
    }
    yield
  }
}

function isInSight({ camera, plan }: Scene, { width, height }: Size, { box }: SectionOutline): boolean {
  const from = toScreen(camera, box.left - plan.pitch, box.top - plan.pitch)
  const to = toScreen(camera, box.right + plan.pitch, box.bottom + plan.pitch)
  return to.x > 0 && to.y > 0 && from.x < width && from.y < height
}

/** A section is highlighted if its main zone is. Filters on individual seats do not apply at this zoom level. */
function isLit({ plan }: Scene, { filter }: SectionsShown, { zone }: SectionOutline): boolean {
  return filter?.by !== 'zones' || filter.zones.includes(plan.zones[zone] ?? '')
}

function paintShape(ctx: CanvasContext, scene: Scene, shown: SectionsShown, outline: SectionOutline) {
  const { palette, plan, camera } = scene
  const { zoneColours, board } = shown
  const { capacity, left } = board.areas[outline.area] ?? { capacity: 1, left: 0 }
  const colour = palette.zones[zoneColours[outline.zone] ?? 0]
  const path = pathOf(outline)
  const half = plan.pitch * 0.55
  const { box } = outline
  ctx.save()
  const { a: ratio } = ctx.getTransform()
  ctx.setTransform(
    ratio * camera.scale,
    0,
    0,
    ratio * camera.scale,
    -ratio * camera.scale * camera.left,
    -ratio * camera.scale * camera.top,
  )
  ctx.lineJoin = 'round'
  ctx.lineWidth = 2 * half
  fill(ctx, path, palette.sold)
  if (left > 0 && colour) {
    const height = box.bottom - box.top + 2 * half
    ctx.beginPath()
    ctx.rect(box.left - half, box.bottom + half, box.right - box.left + 2 * half, (-height * left) / capacity)
    ctx.clip()
    fill(ctx, path, colour.fill)
  }
  ctx.restore()
}

/** The path runs through the outer seats' centres, so the stroke widens the shape by half a seat. */
function fill(ctx: CanvasContext, path: Path2D, colour: string) {
  ctx.fillStyle = colour
  ctx.strokeStyle = colour
  ctx.fill(path)
  ctx.stroke(path)
}

const paths = new WeakMap<SectionOutline, Path2D>()

function pathOf(outline: SectionOutline): Path2D {
  const known = paths.get(outline)
  if (known) return known
  const path = new Path2D()
  for (const [x, y] of outline.points) path.lineTo(x, y)
  path.closePath()
  paths.set(outline, path)
  return path
}

function paintWords(ctx: CanvasContext, scene: Scene, { board }: SectionsShown, outline: SectionOutline) {
  const { camera, plan, palette } = scene
  const { box } = outline
  const room = (box.right - box.left + plan.pitch) * camera.scale
  const height = (box.bottom - box.top + plan.pitch) * camera.scale
  const x = (outline.x - camera.left) * camera.scale
  const y = (outline.y - camera.top) * camera.scale
  const name = scene.words.named(plan.areas[outline.area]?.name ?? '')
  const { left = 0, access = 0 } = board.areas[outline.area] ?? {}
  const figure = access > 0 ? `${left} + ${access}` : String(left)
  ctx.textAlign = 'center'
  ctx.textBaseline = 'middle'
  ctx.lineJoin = 'round'
  ctx.lineWidth = 3
  ctx.strokeStyle = palette.surface
  const write = (text: string, font: string, colour: string, dy: number) => {
    ctx.font = `${font} ${palette.font}`
    if (ctx.measureText(text).width > room) return false
    ctx.strokeText(text, x, y + dy)
    ctx.fillStyle = colour
    ctx.fillText(text, x, y + dy)
    return true
  }
  const hasBoth = height >= nameHeight + figureHeight + 2
  const shift = hasBoth ? (nameHeight + 2) / 2 : 0
  const isWritten = hasBoth && write(name, `600 ${nameHeight}px`, palette.inkStrong, -shift)
  write(figure, `500 ${figureHeight}px`, palette.inkStrong, isWritten ? shift : 0)
}
