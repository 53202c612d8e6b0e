import type { SeatDrawing } from '../../../seat-map/scene'
import { circle, dot, slash, square } from '../../../seat-map/shapes'
import { seatKinds } from '../../../seat-plan/plan'

/** The seat styles, lowest first, with the classes for their legend swatches. */
export const seatLooks = {
  none: 'border-transparent bg-line',
  most: 'border-2 border-warn-fill',
  all: 'border-ink',
  chosen: 'border-transparent bg-seat-ours',
}
export type SeasonSeatStyle = keyof typeof seatLooks
const groups = Object.keys(seatLooks) as SeasonSeatStyle[]

/** The symbols for special seats, as used at the counter. */
export const kindMarks = {
  wheelchair: { sign: '○', draw: circle, size: 0.17 },
  companion: { sign: '•', draw: dot, size: 0.1 },
  'restricted-view': { sign: '/', draw: slash, size: 0.3 },
}

export function seasonDrawing(looks: readonly SeasonSeatStyle[]): SeatDrawing {
  return {
    groupCount: groups.length,
    grouping: () => index => groups.indexOf(looks[index] ?? 'none'),
    draw(ctx, scene, group, seats) {
      const { surface, ink, sold, ours, other } = scene.palette
      const look = groups[group]
      if (look === 'none') return square(ctx, scene, seats, 0.25, { fill: sold })
      if (look === 'chosen') return square(ctx, scene, seats, 0.45, { fill: ours.fill })
      square(ctx, scene, seats, 0.4, {
        fill: surface,
        ...(look === 'most' ? { line: other.ring, width: 2 } : { line: ink }),
      })
      for (const [kind, { draw, size }] of Object.entries(kindMarks))
        draw(
          ctx,
          scene,
          seats.filter(index => seatKinds[scene.plan.kind[index] ?? 0] === kind),
          size,
          ink,
        )
    },
  }
}
