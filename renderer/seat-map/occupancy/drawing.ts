import { ruleOf } from '#shared/house-seats/rules'
import { seatKinds } from '../../seat-plan/plan'
import { type Palette, zoneColourCount } from '../palette'
import { type CanvasContext, isPlain, pitchOf, type Scene, type SeatDrawing } from '../scene'
import {
  circle,
  clockHands,
  corner,
  cross,
  disc,
  dot,
  type Ink,
  numbers,
  slash,
  square,
  words,
} from '../shapes'
import { type Board, blockOf } from './board'
import { litBy } from './filter'
import { look, type SeatAppearance } from './looks'
import { paintSections, type SectionsShown } from './paint-sections'

/** Half a seat's width for each look, in pitches. */
const halfOf: Record<SeatAppearance, number> = {
  [look.free]: 0.38,
  [look.notOnSale]: 0.36,
  [look.gone]: 0.31,
  [look.reserved]: 0.36,
  [look.overdue]: 0.36,
  [look.blocked]: 0.4,
  [look.other]: 0.39,
  [look.asked]: 0.47,
  [look.ours]: 0.47,
  [look.returning]: 0.47,
  [look.unknown]: 0.47,
}
/** The most prominent looks are drawn last, on top of their neighbours. */
const drawingOrder: readonly SeatAppearance[] = [
  ...[look.gone, look.reserved, look.overdue, look.notOnSale, look.blocked, look.free, look.other],
  ...[look.returning, look.asked, look.unknown, look.ours],
]
/** Each look's index in `drawingOrder`. */
const placeInOrder = Uint8Array.from(drawingOrder, (_, index) =>
  drawingOrder.indexOf(index as SeatAppearance),
)
/** At this pitch (CSS pixels) and above, available seats also show their numbers. */
const numbersFromPitch = 24
/** Below this pitch, a seat number would hide the colour that marks a seat as being in the basket. */
const ownNumbersFromPitch = 10
/** Wheelchair places are marked with a circle. */
const wheelchair = seatKinds.indexOf('wheelchair')
const companion = seatKinds.indexOf('companion')
const restrictedView = seatKinds.indexOf('restricted-view')
/** The opacity of seats that the legend's filter does not highlight. */
const dimmed = 0.22

/** Draws seats according to their state. If they are too small, draws each section with its number of available seats instead. */
export function drawingOf(shown: SectionsShown): SeatDrawing {
  const { board, zoneColours, filter } = shown
  const { plan, looks } = board
  return {
    groupCount: drawingOrder.length * zoneColourCount * 2,
    changes: board,
    grouping() {
      const isLit = litBy(filter, plan, looks)
      return index => {
        const isPicked = board.picked.has(index)
        const own = isPicked ? look.asked : (looks[index] ?? look.gone)
        const colour = own === look.free ? (zoneColours[plan.zone[index] ?? 0] ?? 0) : 0
        return ((placeInOrder[own] ?? 0) * zoneColourCount + colour) * 2 + Number(isPicked || isLit(index))
      }
    },
    draw(ctx, scene, group, seats) {
      const kind = group >> 1
      const own = drawingOrder[Math.floor(kind / zoneColourCount)] ?? look.gone
      ctx.globalAlpha = group % 2 === 1 ? 1 : dimmed
      if (own === look.blocked) drawHolds(ctx, scene, board, seats)
      else drawLook(ctx, scene, own, kind % zoneColourCount, seats)
      ctx.globalAlpha = 1
    },
    drawSections: (ctx, scene, size) => paintSections(ctx, scene, size, shown),
  }
}

/**
 * A blocked seat shows the colour and letter of its hold type. It shows a cross instead if it has no hold type or the
 * letter does not fit.
 */
function drawHolds(ctx: CanvasContext, scene: Scene, board: Board, seats: readonly number[]) {
  const rules = seats.map(index => ruleOf(board.holdRules, blockOf(board, index) ?? { kind: 'other' }))
  for (const rule of new Set(rules)) {
    const own = seats.filter((_, n) => rules[n] === rule)
    const line = (rule && scene.palette.holds[rule.colour]) ?? scene.palette.block.line
    drawLook(ctx, scene, look.blocked, 0, own, { line, farOut: line })
    if (rule && pitchOf(scene) >= ownNumbersFromPitch) words(ctx, scene, own, () => rule.letter, line)
    else if (!isPlain(scene)) cross(ctx, scene, own, 0.18, line)
  }
}

function drawLook(
  ctx: CanvasContext,
  scene: Scene,
  seatLook: SeatAppearance,
  colour: number,
  seats: readonly number[],
  ink?: Ink,
) {
  const half = halfOf[seatLook]
  // Enlarged seats overlap their neighbours, so a border in the background colour separates them.
  if (half > 0.4) square(ctx, scene, seats, half + 0.1, { fill: scene.palette.ground })
  // Wheelchair places are round in every state, because at thirteen pixels a colour or a mark alone is not clear enough.
  const isWheelchair = (index: number) => scene.plan.kind[index] === wheelchair
  const how = { ...inkOf(seatLook, scene.palette, colour), ...ink }
  square(
    ctx,
    scene,
    seats.filter(index => !isWheelchair(index)),
    half,
    how,
  )
  disc(ctx, scene, seats.filter(isWheelchair), half + 0.04, how)
  if (!isPlain(scene)) drawMarks(ctx, scene, seatLook, colour, seats)
}

/** The fill and outline for a look. */
function inkOf(seatLook: SeatAppearance, palette: Palette, colour: number): Ink {
  const { surface, accent, danger, block, other, ours } = palette
  switch (seatLook) {
    case look.free:
      return { fill: palette.zones[colour]?.fill, line: palette.zones[colour]?.line }
    case look.gone:
      return { fill: palette.sold }
    case look.reserved:
      return { fill: palette.sold, line: palette.inkFaint, farOut: palette.inkFaint }
    case look.overdue:
      return { fill: palette.sold, line: palette.ink }
    case look.notOnSale:
      return { fill: surface, line: palette.line }
    case look.blocked:
      return { fill: block.fill, line: block.line }
    case look.other:
      return { fill: other.fill, line: other.ring, width: 2, farOut: other.ring }
    case look.asked:
      return { fill: surface, line: accent, width: 2, farOut: accent }
    case look.returning:
      return { fill: palette.sold, line: palette.ink, width: 2, farOut: palette.ink }
    case look.unknown:
      return { fill: surface, line: danger, width: 1.5, dash: [3, 2], farOut: danger }
    case look.ours:
      return { fill: ours.fill, line: ours.ring, width: 1.5 }
  }
}

/** Draws a look's mark on its seats, so that no state is shown by colour alone. */
function drawMarks(
  ctx: CanvasContext,
  scene: Scene,
  seatLook: SeatAppearance,
  colour: number,
  seats: readonly number[],
) {
  const { palette, plan } = scene
  if (seatLook === look.free) {
    const on = palette.zones[colour]?.on
    const ofKind = (kind: number) => seats.filter(index => plan.kind[index] === kind)
    circle(ctx, scene, ofKind(wheelchair), 0.17, on)
    dot(ctx, scene, ofKind(companion), 0.1, on ?? palette.ink)
    slash(ctx, scene, ofKind(restrictedView), 0.3, on ?? palette.ink)
    if (pitchOf(scene) >= numbersFromPitch) {
      const marked = [wheelchair, companion, restrictedView]
      const others = seats.filter(index => !marked.includes(plan.kind[index] ?? -1))
      numbers(ctx, scene, others, halfOf[seatLook], on)
    }
  } else if (seatLook === look.overdue) clockHands(ctx, scene, seats, 0.22, palette.ink)
  else if (seatLook === look.reserved) corner(ctx, scene, seats, 0.26, palette.inkFaint)
  else if (seatLook === look.other) dot(ctx, scene, seats, 0.11, palette.other.ring)
  else if (seatLook === look.unknown) words(ctx, scene, seats, () => '?', palette.danger)
  else if (seatLook === look.ours && pitchOf(scene) >= ownNumbersFromPitch)
    numbers(ctx, scene, seats, halfOf[seatLook], palette.ours.on)
}
