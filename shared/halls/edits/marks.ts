import { newIdFor, newSeatIds } from '../ids'
import type { FoundSeat, HallPlan, PlanSeat } from '../plan'
import { aisleFrom, distance } from '../seating-blocks'
import type { Zone } from '../venue'
import { inserted, patched, withRows, withSeats } from './change'
import { boxAround, middleOf, placedAt } from './geometry'
import { type PlanEditResult, type PlanSelection, seatsWhere, selectedSeats, selectionOf } from './selection'

type EditableSeatMarks = Partial<
  Pick<PlanSeat, 'label' | 'zone' | 'door' | 'grade' | 'heldFor' | 'isRemovable'>
>

/** Sets marks on the selected seats; a mark that is given as undefined is removed. */
export const marked = (plan: HallPlan, selection: PlanSelection, marks: EditableSeatMarks): HallPlan =>
  withSeats(plan, selection, seat => patched(seat, marks))

const plain = { companionOf: undefined, insteadOf: undefined, viewNote: undefined }

export const madeOrdinary = (plan: HallPlan, selection: PlanSelection): HallPlan =>
  withSeats(plan, selection, seat => patched(seat, { ...plain, kind: 'seat' }))

export const withRestrictedView = (plan: HallPlan, selection: PlanSelection, viewNote: string): HallPlan =>
  withSeats(plan, selection, seat =>
    patched(seat, { ...plain, kind: 'restricted-view', viewNote: viewNote || undefined }),
  )

/** The maximum distance between a wheelchair space and its companion seat, in seat widths. */
const companionReach = 3

/**
 * Pairs nearby selected seats as a wheelchair space and its companion seat. A leftover seat becomes a wheelchair space.
 * Selecting an existing pair swaps the roles.
 */
export function paired(plan: HallPlan, selection: PlanSelection): HallPlan {
  const selected = selectedSeats(plan, selection)
  // A wheelchair space is never sold together with a seat that it replaces, so that seat cannot be its companion seat.
  const replaced = new Set(selected.flatMap(({ seat }) => seat.insteadOf ?? []))
  const seats = selected.filter(({ seat }) => !replaced.has(seat.seatId))
  const changed = new Map<string, PlanSeat>()
  const asPlace = (seat: PlanSeat) =>
    patched(seat, { ...plain, kind: 'wheelchair', insteadOf: seat.insteadOf })
  for (const [n, { seat, section }] of seats.entries()) {
    if (changed.has(seat.seatId)) continue
    const next = seats[n + 1]
    const other =
      next?.section === section && distance(seat, next.seat) <= companionReach ? next.seat : undefined
    const [place, companion] = other && isPlaceOfPair(other, seat) ? [other, seat] : [seat, other]
    changed.set(place.seatId, asPlace(place))
    if (companion)
      changed.set(
        companion.seatId,
        patched(companion, { ...plain, kind: 'companion', companionOf: place.seatId }),
      )
  }
  return withSeats(plan, selection, seat => changed.get(seat.seatId) ?? seat)
}

/** Whether `seat` rather than `other` becomes the wheelchair space. */
function isPlaceOfPair(seat: PlanSeat, other: PlanSeat): boolean {
  if (seat.insteadOf || other.insteadOf) return !other.insteadOf
  if (seat.companionOf === other.seatId) return true
  return seat.kind === 'wheelchair' && other.companionOf !== seat.seatId
}

/** Whether a wheelchair space can replace these seats: one to four adjacent ordinary seats in a row. */
export function canBeReplaced(seats: readonly FoundSeat[]): boolean {
  const [first] = seats
  if (!first || seats.length > 4) return false
  const taken = new Set(first.row.seats.flatMap(seat => seat.insteadOf ?? []))
  return seats.every(
    ({ row, seat }, n) =>
      row === first.row &&
      row.seats[row.seats.indexOf(first.seat) + n] === seat &&
      distance(seats[n - 1]?.seat ?? seat, seat) < aisleFrom &&
      seat.kind !== 'wheelchair' &&
      seat.kind !== 'companion' &&
      !taken.has(seat.seatId),
  )
}

/**
 * Adds a wheelchair space that replaces the selected seats. The ordinary seat beside them is unchanged, but is selected
 * along with the new space so that the two can be paired.
 * @param labelOf derives the space's label from the first seat's label
 */
export function withPlaceInstead(
  plan: HallPlan,
  selection: PlanSelection,
  labelOf: (seat: string) => string,
): PlanEditResult {
  const found = selectedSeats(plan, selection)
  const [first] = found
  if (!first || !canBeReplaced(found)) return { plan, selection }
  const seats = found.map(({ seat }) => seat)
  const { zone, door } = first.seat
  const place: PlanSeat = placedAt(
    {
      seatId: newSeatIds()(),
      label: labelOf(first.seat.label),
      kind: 'wheelchair' as const,
      insteadOf: seats.map(seat => seat.seatId),
      ...(zone && { zone }),
      ...(door && { door }),
    },
    middleOf(boxAround(seats)),
  )
  const at = first.row.seats.indexOf(first.seat)
  const beside = [first.row.seats[at + seats.length], first.row.seats[at - 1]].find(
    seat => seat?.kind === 'seat' && seats.some(other => distance(other, seat) < aisleFrom),
  )
  return {
    plan: withRows(plan, row => (row === first.row ? { ...row, seats: inserted(row.seats, place) } : row)),
    selection: selectionOf(beside ? [place, beside] : [place]),
  }
}

/** Adds a price zone, and paints the selected seats with it. */
export function withNewZone(plan: HallPlan, selection: PlanSelection, name: string): HallPlan {
  const zoneId = newIdFor(name)
  return marked({ ...plan, zones: [...plan.zones, { zoneId, name }] }, selection, { zone: zoneId })
}

export const withZone = (
  plan: HallPlan,
  zoneId: string,
  fields: Partial<Pick<Zone, 'name' | 'colour'>>,
): HallPlan => ({
  ...plan,
  zones: plan.zones.map(zone => (zone.zoneId === zoneId ? { ...zone, ...fields } : zone)),
})

/** Removes a price zone. Its seats are left without a zone. */
export function withoutZone(plan: HallPlan, zoneId: string): HallPlan {
  const unpainted = marked(
    plan,
    seatsWhere(plan, seat => seat.zone === zoneId),
    { zone: undefined },
  )
  return { ...unpainted, zones: plan.zones.filter(zone => zone.zoneId !== zoneId) }
}
