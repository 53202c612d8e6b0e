import { isPlain, type SeatDrawing } from '../../../seat-map/scene'
import { cross, dot, square } from '../../../seat-map/shapes'
import { held, reserved, type SeatSales, unsold } from './seat-sales'

/**
 * Half a seat's width, in seat pitches. Seats that are only a few pixels wide are drawn without gaps, so that a large
 * hall looks like one solid image.
 */
const half = { sold: 0.43, other: 0.37, farOut: 0.5 }

/** Fills each sold seat with a colour that shows when it was sold. Other seats are outlined, and marked if reserved or blocked. */
export function salesDrawing({ condition }: Pick<SeatSales, 'condition'>): SeatDrawing {
  return {
    groupCount: held + 1,
    grouping: () => index => condition[index] ?? unsold,
    draw(ctx, scene, group, seats) {
      const { surface, ink, block, sold, early } = scene.palette
      const colour = early[group]
      if (isPlain(scene)) {
        const fill = colour?.fill ?? (group === unsold ? sold : block.line)
        return square(ctx, scene, seats, half.farOut, { fill })
      }
      if (colour) return square(ctx, scene, seats, half.sold, colour)
      square(ctx, scene, seats, half.other, { fill: surface, line: block.line })
      if (group === reserved) dot(ctx, scene, seats, 0.13, ink)
      if (group === held) cross(ctx, scene, seats, 0.18, ink)
    },
  }
}
