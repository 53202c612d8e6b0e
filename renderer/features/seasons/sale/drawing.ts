import type { SeatDrawing } from '../../../seat-map/scene'
import { dot, square } from '../../../seat-map/shapes'

/** Each look of a seat, the lowest first, with the classes of its sample in the legend. */
export const seatLooks = {
  none: 'border-transparent bg-line',
  most: 'border-ink bg-[radial-gradient(var(--color-ink)_25%,transparent_30%)]',
  all: 'border-ink',
  chosen: 'border-transparent bg-seat-ours',
}
export type SeatLook = keyof typeof seatLooks
const groups = Object.keys(seatLooks) as SeatLook[]

export function seasonDrawing(looks: readonly SeatLook[]): SeatDrawing {
  return {
    groupCount: groups.length,
    grouping: () => index => groups.indexOf(looks[index] ?? 'none'),
    draw(ctx, scene, group, seats) {
      const { surface, ink, sold, ours } = scene.palette
      const look = groups[group]
      if (look === 'none') return square(ctx, scene, seats, 0.25, { fill: sold })
      if (look === 'chosen') return square(ctx, scene, seats, 0.45, { fill: ours.fill })
      square(ctx, scene, seats, 0.4, { fill: surface, line: ink })
      if (look === 'most') dot(ctx, scene, seats, 0.13, ink)
    },
  }
}
