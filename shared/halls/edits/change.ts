import type { HallPlan, PlanRow, PlanSeat, PlanSection } from '../plan'
import { distance } from '../seating-blocks'
import type { PlanSelection } from './selection'

/** Maps a list, and returns the same list if nothing changed. */
function mapped<T>(all: T[], change: (one: T) => T): T[] {
  const changed = all.map(change)
  return changed.every((one, n) => one === all[n]) ? all : changed
}

/** Maps the sections. Unchanged sections keep their object identity, as does an unchanged plan. */
export function withSections(plan: HallPlan, change: (section: PlanSection) => PlanSection): HallPlan {
  const sections = mapped(plan.sections, section => {
    const changed = change(section)
    return changed === section ? section : tidied(changed)
  })
  return sections === plan.sections
    ? plan
    : { ...plan, sections: sections.filter(({ rows }) => rows.length > 0) }
}

/** Maps the rows, removing any rows and sections left without seats. */
export const withRows = (plan: HallPlan, change: (row: PlanRow, section: PlanSection) => PlanRow): HallPlan =>
  withSections(plan, section => {
    const rows = mapped(section.rows, row => change(row, section))
    return rows === section.rows ? section : { ...section, rows }
  })

/** Changes the selected seats. */
export const withSeats = (
  plan: HallPlan,
  { seats }: PlanSelection,
  change: (seat: PlanSeat) => PlanSeat,
): HallPlan =>
  withRows(plan, row => {
    const changed = mapped(row.seats, seat => (seats.has(seat.seatId) ? change(seat) : seat))
    return changed === row.seats ? row : { ...row, seats: changed }
  })

/** Moves seats, and keeps each row's seats listed in their physical order. */
export const withMovedSeats = (plan: HallPlan, moved: ReadonlyMap<string, PlanSeat>): HallPlan =>
  withRows(plan, row => {
    const staying = row.seats.filter(seat => !moved.has(seat.seatId))
    if (staying.length === row.seats.length) return row
    const moving = row.seats.flatMap(seat => moved.get(seat.seatId) ?? [])
    return { ...row, seats: staying.length === 0 ? moving : moving.reduce(inserted, staying) }
  })

/** Inserts a seat into the list at the position that gives the shortest path along the row. */
export function inserted(seats: readonly PlanSeat[], seat: PlanSeat): PlanSeat[] {
  const detourAt = (place: number) => {
    const [before, after] = [seats[place - 1], seats[place]]
    const there = (before ? distance(before, seat) : 0) + (after ? distance(seat, after) : 0)
    return before && after ? there - distance(before, after) : there
  }
  let best = seats.length
  for (let place = 0; place < seats.length; place++) if (detourAt(place) < detourAt(best)) best = place
  return seats.toSpliced(best, 0, seat)
}

/** Sets fields, and removes those that are given as undefined. Returns `thing` itself if nothing changes. */
export function patched<T extends object>(thing: T, fields: { [Key in keyof T]?: T[Key] | undefined }): T {
  const isSame = Object.entries(fields).every(([key, value]) => thing[key as keyof T] === value)
  if (isSame) return thing
  return Object.fromEntries(
    Object.entries({ ...thing, ...fields }).filter(([, value]) => value !== undefined),
  ) as T
}

/** Removes empty rows. Also removes links to seats that are not in the section or are no longer wheelchair spaces. */
export function tidied(section: PlanSection): PlanSection {
  const rows = section.rows.filter(row => row.seats.length > 0)
  if (!rows.some(row => row.seats.some(seat => seat.companionOf || seat.insteadOf)))
    return { ...section, rows }
  const kinds = new Map(rows.flatMap(row => row.seats.map(seat => [seat.seatId, seat.kind])))
  const linked = (seat: PlanSeat): PlanSeat => {
    if (seat.companionOf && kinds.get(seat.companionOf) !== 'wheelchair')
      return patched(seat, { kind: 'seat', companionOf: undefined })
    const replaced = seat.insteadOf?.filter(id => kinds.has(id) && kinds.get(id) !== 'wheelchair')
    if (replaced?.length === seat.insteadOf?.length) return seat
    return patched(seat, { insteadOf: replaced?.length ? replaced : undefined })
  }
  return { ...section, rows: rows.map(row => ({ ...row, seats: mapped(row.seats, linked) })) }
}
