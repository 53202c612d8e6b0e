import { rounded } from '../coordinate'
import type { PlanSeat } from '../plan'
import type { Said } from './rules'

/** A wheelchair place gets the nearer neighbour as its companion, and of two equally near ones a seat that is named. */
export function mark(
  row: readonly PlanSeat[],
  named: readonly PlanSeat[],
  said: Said,
  zone: string | undefined,
): void {
  const { door, grade, heldFor, isRemovable, special } = said
  const marks = Object.entries({ zone, door, grade, heldFor, isRemovable }).filter(([, value]) => value)
  for (const seat of named) {
    Object.assign(seat, Object.fromEntries(marks))
    if (!special || seat.kind === 'companion') continue
    Object.assign(seat, special)
    if (special.kind !== 'wheelchair' || !said.hasCompanions) continue
    const at = row.indexOf(seat)
    const cost = (other: PlanSeat) => rounded(Math.abs(other.x - seat.x)) - Number(named.includes(other)) / 10
    const [companion] = [row[at + 1], row[at - 1]]
      .filter((other): other is PlanSeat => other?.kind === 'seat')
      .sort((a, b) => cost(a) - cost(b))
    if (companion) Object.assign(companion, { kind: 'companion', companionOf: seat.seatId })
  }
}
