import { rounded } from '../coordinate'
import type { PlanSeat } from '../plan'
import type { ParsedRowDetails } from './rules'

/** Marks the named seats of a row. */
export function mark(
  row: readonly PlanSeat[],
  named: readonly PlanSeat[],
  said: ParsedRowDetails,
  zone: string | undefined,
): void {
  const { door, grade, heldFor, isRemovable, special, hasCompanions } = said
  const marks = Object.entries({ zone, door, grade, heldFor, isRemovable }).filter(([, value]) => value)
  for (const seat of named) {
    Object.assign(seat, Object.fromEntries(marks))
    if (seat.kind === 'companion') continue
    Object.assign(seat, special)
    if (hasCompanions && (!special || special.kind === 'wheelchair')) pair(seat, row, named)
  }
}

/** Whether a seat is a companion seat, or a wheelchair space that has one. */
export const isPaired = (seat: PlanSeat, row: readonly PlanSeat[]): boolean =>
  seat.kind === 'companion' || row.some(({ companionOf }) => companionOf === seat.seatId)

/** Pairs a wheelchair space with an adjacent seat, or vice versa. The nearer neighbour wins, and `named` breaks ties. */
function pair(seat: PlanSeat, row: readonly PlanSeat[], named: readonly PlanSeat[]): void {
  if (seat.kind === 'restricted-view' || isPaired(seat, row)) return
  const at = row.indexOf(seat)
  const wanted = seat.kind === 'wheelchair' ? 'seat' : 'wheelchair'
  const cost = (other: PlanSeat) => rounded(Math.abs(other.x - seat.x)) - Number(named.includes(other)) / 10
  const [other] = [row[at + 1], row[at - 1]]
    .filter((one): one is PlanSeat => one?.kind === wanted && !isPaired(one, row))
    .sort((a, b) => cost(a) - cost(b))
  if (!other) return
  const [place, companion] = wanted === 'seat' ? [seat, other] : [other, seat]
  Object.assign(companion, { kind: 'companion', companionOf: place.seatId })
}
