import type { PlanSeat } from '#shared/halls/plan'
import {
  type CanvasContext,
  isPlain,
  pitchOf,
  type Scene,
  type SeatDrawing,
} from '../../../../seat-map/scene'
import { circle, cross, disc, dot, numbers, slash, square } from '../../../../seat-map/shapes'
import type { DrawnPlan } from './drawn-plan'
import { colourOf, inkOn } from './zone-colours'

/** The half-widths of a seat and of the ring around a selected seat, in pitches. */
const half = { seat: 0.38, ring: 0.52 }
/** The minimum pitch, in CSS pixels, at which seats show their numbers. */
const numbersFromPitch = 17

/**
 * Draws each seat in the colour of its zone, with a symbol for its kind.
 * @param selected if given, only the seats flagged with a 1 are drawn, each with a ring
 */
export function zoneDrawing({ hall, plan, seatAt }: DrawnPlan, selected?: Uint8Array): SeatDrawing {
  const colours = plan.zones.map(zoneId => {
    const place = hall.zones.findIndex(zone => zone.zoneId === zoneId)
    const zone = hall.zones[place]
    return zone && colourOf(zone, place)
  })
  // The last group holds the wheelchair spaces that overlap other seats.
  const onTop = colours.length
  const zoneAt = (index: number) => plan.zone[index] ?? 0
  const groupOf = (index: number) => (plan.badges.has(index) ? onTop : zoneAt(index))
  const paint = (ctx: CanvasContext, scene: Scene, zone: number, seats: readonly number[]) => {
    if (selected) square(ctx, scene, seats, half.ring, ringOf(scene))
    const where = (test: (seat: PlanSeat) => unknown) =>
      seats.filter(index => {
        const found = seatAt(index)
        return found && test(found.seat)
      })
    if (!isPlain(scene)) drawSeats(ctx, scene, colours[zone], where)
    else if (!selected) square(ctx, scene, seats, half.seat, { fill: colours[zone] ?? scene.palette.line })
  }
  return {
    groupCount: onTop + 1,
    grouping: () => (selected ? index => (selected[index] ? groupOf(index) : -1) : groupOf),
    draw(ctx, scene, group, seats) {
      if (group < onTop) paint(ctx, scene, group, seats)
      else {
        disc(ctx, scene, seats, half.ring, { fill: scene.palette.surface })
        for (const index of seats) paint(ctx, scene, zoneAt(index), [index])
      }
    },
  }
}

const ringOf = ({ palette }: Scene) => ({
  fill: palette.surface,
  line: palette.accent,
  width: 2,
  farOut: palette.accent,
})

function drawSeats(
  ctx: CanvasContext,
  scene: Scene,
  colour: string | undefined,
  where: (test: (seat: PlanSeat) => unknown) => number[],
) {
  const { palette } = scene
  const ink = colour ? inkOn(colour) : palette.ink
  const look = colour ? { fill: colour } : { fill: palette.surface, line: palette.block.line }
  const isRound = ({ kind }: PlanSeat) => kind === 'wheelchair' || kind === 'companion'
  const isMarked = (seat: PlanSeat) => seat.heldFor || seat.kind !== 'seat'
  const ofKind = (kind: PlanSeat['kind']) => where(seat => seat.kind === kind && !seat.heldFor)
  square(
    ctx,
    scene,
    where(seat => !isRound(seat)),
    half.seat,
    look,
  )
  disc(ctx, scene, where(isRound), half.seat + 0.04, look)
  square(
    ctx,
    scene,
    where(seat => seat.isRemovable),
    half.seat + 0.04,
    { line: palette.inkStrong, width: 1.5, dash: [2, 2] },
  )
  circle(ctx, scene, ofKind('wheelchair'), 0.19, ink)
  dot(ctx, scene, ofKind('companion'), 0.1, ink)
  slash(ctx, scene, ofKind('restricted-view'), 0.22, ink)
  cross(
    ctx,
    scene,
    where(seat => seat.heldFor),
    0.18,
    ink,
  )
  if (pitchOf(scene) >= numbersFromPitch)
    numbers(
      ctx,
      scene,
      where(seat => !isMarked(seat)),
      half.seat,
      ink,
    )
}
