import type { SeatDrawing } from '../../../seat-map/scene'
import { circle, dot, slash, square } from '../../../seat-map/shapes'
import { seatKinds } from '../../../seat-plan/plan'

/** The seat styles, lowest first, with the classes for their legend swatches. */
export const seatLooks = {
  none: 'border-transparent bg-line',
  most: 'border-zone-b bg-surface',
  all: 'border-transparent bg-zone-b',
  chosen: 'border-seat-ours-ring bg-seat-ours',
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
      const { surface, ink, sold, ours, zones } = scene.palette
      const { fill, on } = zones[1] ?? { fill: ink, on: surface }
      const look = groups[group]
      if (look === 'none') return square(ctx, scene, seats, 0.25, { fill: sold })
      if (look === 'chosen')
        return square(ctx, scene, seats, 0.45, { fill: ours.fill, line: ours.ring, width: 1.5 })
      // The seats to offer first are solid, and those that are missing on some dates are hollow.
      square(ctx, scene, seats, 0.38, look === 'all' ? { fill } : { fill: surface, line: fill })
      for (const [kind, { draw, size }] of Object.entries(kindMarks))
        draw(
          ctx,
          scene,
          seats.filter(index => seatKinds[scene.plan.kind[index] ?? 0] === kind),
          size,
          look === 'all' ? on : ink,
        )
    },
  }
}
