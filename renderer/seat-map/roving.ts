import { rowOf, type SeatPlan } from '../seat-plan/plan'

export type ArrowDirection = 'left' | 'right' | 'up' | 'down'

/** The weight of sideways distance, relative to forward distance, when finding the nearest seat in a direction. */
const sidewaysCost = 2.5

const directions: Record<string, ArrowDirection | undefined> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
}

/** The seat that the cursor moves to when an arrow key, Home or End is pressed at seat `from`. Undefined for other keys. */
export function walked(plan: SeatPlan, from: number, key: string): number | undefined {
  const { first, count } = rowOf(plan, from)
  if (key === 'Home') return first
  if (key === 'End') return first + count - 1
  const direction = directions[key]
  return direction && neighbour(plan, from, direction)
}

/**
 * The seat that an arrow key moves to: the neighbour in the row, or else the nearest seat in that direction. `up` is
 * towards the stage. Returns `from` if there is no such seat.
 */
export function neighbour(plan: SeatPlan, from: number, direction: ArrowDirection): number {
  const row = rowOf(plan, from)
  if (direction === 'left' && from > row.first) return from - 1
  if (direction === 'right' && from < row.first + row.count - 1) return from + 1
  return nearestTowards(plan, from, direction)
}

/** Scans every seat on each key press. Scanning 50,000 seats takes a third of a millisecond. */
function nearestTowards(plan: SeatPlan, from: number, direction: ArrowDirection): number {
  const ahead = { left: [-1, 0], right: [1, 0], up: [0, -1], down: [0, 1] } as const
  const [dx, dy] = ahead[direction]
  const row = plan.row[from]
  let best = from
  let bestCost = Infinity
  for (let index = 0; index < plan.count; index++) {
    if (plan.row[index] === row) continue
    const x = (plan.x[index] ?? 0) - (plan.x[from] ?? 0)
    const y = (plan.y[index] ?? 0) - (plan.y[from] ?? 0)
    const forward = x * dx + y * dy
    const aside = Math.abs(x * dy) + Math.abs(y * dx)
    // Skip seats that are less than half a pitch ahead, or more than twice as far to the side as they are ahead.
    if (forward < plan.pitch / 2 || aside > forward * 2) continue
    const cost = forward + aside * sidewaysCost
    if (cost < bestCost) {
      bestCost = cost
      best = index
    }
  }
  return best
}
