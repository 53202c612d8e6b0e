import { folded } from '../base/folded'
import { blockedAtOnce } from '../selling/block'
import {
  areasAtMost,
  type FoundSeat,
  type HallPlan,
  type PlanSection,
  placesOf,
  seatCountOf,
  seatsAtMost,
  seatsIn,
  sectionSeatsAtMost,
} from './plan'

/** Every possible problem with a plan, most severe first, and whether it prevents publishing. */
export const stopsPublishing = {
  empty: true,
  'too-many-seats': true,
  'too-many-areas': true,
  'section-too-large': true,
  'doubled-id': true,
  'doubled-name': true,
  'doubled-label': true,
  'same-spot': true,
  'no-zone': true,
  'no-wheelchair': true,
  'too-many-held': true,
  'held-twice': true,
  'over-capacity': true,
  'no-companion': false,
}
export type ProblemKind = keyof typeof stopsPublishing

/** A single problem covers all the seats that it affects. */
export interface PlanProblem {
  kind: ProblemKind
  seats: FoundSeat[]
  /** The number of affected seats, places or areas. */
  count: number
  /** The limit that `count` exceeds. */
  limit?: number
  /** The name of the area, if the problem concerns one. */
  name?: string
}

/** Two seats overlap if they are closer than this many seat widths. */
const spot = 0.4

/** A plan's problems, most severe first. @param licensed the hall's licensed capacity */
export function problemsOf(plan: HallPlan, licensed?: number): PlanProblem[] {
  const all = [...seatsIn(plan)]
  const areas = [...plan.sections, ...plan.standing]
  const zones = new Set(plan.zones.map(({ zoneId }) => zoneId))
  const inSections = (find: (section: PlanSection) => FoundSeat[]) => plan.sections.flatMap(find)
  const doubledNames = doubled(areas, ({ name }) => folded(name))
  const doubledAreas = doubled(areas, ({ areaId }) => areaId).length
  const doubledSeats = doubled(all, ({ seat }) => seat.seatId)
  const places = placesOf(plan)
  const found: (PlanProblem | false)[] = [
    places === 0 && { kind: 'empty', seats: [], count: 0 },
    over('too-many-seats', all.length, seatsAtMost),
    over('too-many-areas', areas.length, areasAtMost),
    ...plan.sections.map(one => over('section-too-large', seatCountOf(one), sectionSeatsAtMost, one.name)),
    doubledAreas + doubledSeats.length > 0 && {
      kind: 'doubled-id',
      seats: doubledSeats,
      count: doubledAreas + doubledSeats.length,
    },
    doubledNames[0] !== undefined && {
      kind: 'doubled-name',
      seats: [],
      count: doubledNames.length,
      name: doubledNames[0].name,
    },
    ofSeats('doubled-label', inSections(doubledLabels)),
    ofSeats('same-spot', onOneSpot(all)),
    ofSeats(
      'no-zone',
      all.filter(({ seat }) => !zones.has(seat.zone ?? '')),
    ),
    ofSeats('no-wheelchair', inSections(withoutWheelchair)),
    over('too-many-held', all.filter(({ seat }) => seat.heldFor).length, blockedAtOnce),
    ofSeats('held-twice', inSections(heldWithItsSeats)),
    over('over-capacity', places, licensed ?? Number.POSITIVE_INFINITY),
    ofSeats('no-companion', inSections(withoutCompanion)),
  ]
  return found.filter(problem => problem !== false)
}

const over = (kind: ProblemKind, count: number, limit: number, name?: string): PlanProblem | false =>
  count > limit && { kind, seats: [], count, limit, ...(name && { name }) }

const ofSeats = (kind: ProblemKind, seats: FoundSeat[]): PlanProblem | false =>
  seats.length > 0 && { kind, seats, count: seats.length }

/** The items with duplicate keys. */
function doubled<T>(things: readonly T[], keyOf: (thing: T) => string): T[] {
  const first = new Map<string, T>()
  const twice = new Set<T>()
  for (const thing of things) {
    const key = keyOf(thing)
    const other = first.get(key)
    if (other === undefined) first.set(key, thing)
    else twice.add(other).add(thing)
  }
  return [...twice]
}

/** Unchanged sections keep their object identity across edits, so the editor rechecks only the changed ones. */
function oncePerSection(find: (seats: FoundSeat[]) => FoundSeat[]) {
  const known = new WeakMap<PlanSection, FoundSeat[]>()
  return (section: PlanSection): FoundSeat[] => {
    const found = known.get(section) ?? find([...seatsIn({ sections: [section] })])
    known.set(section, found)
    return found
  }
}

const doubledLabels = oncePerSection(seats =>
  doubled(seats, ({ row, seat }) => `${row.label}\n${seat.label}`.toLowerCase()),
)

const withoutCompanion = oncePerSection(seats => {
  const accompanied = new Set(seats.map(({ seat }) => seat.kind === 'companion' && seat.companionOf))
  return seats.filter(({ seat }) => seat.kind === 'wheelchair' && !accompanied.has(seat.seatId))
})

const withoutWheelchair = oncePerSection(seats => {
  const places = new Set(seats.map(({ seat }) => seat.kind === 'wheelchair' && seat.seatId))
  return seats.filter(({ seat }) => seat.kind === 'companion' && !places.has(seat.companionOf ?? ''))
})

/** If a wheelchair space and a seat it replaces were both held, each hold would stop the other from being sold. */
const heldWithItsSeats = oncePerSection(seats => {
  const held = seats.filter(({ seat }) => seat.heldFor)
  const ids = new Set(held.map(({ seat }) => seat.seatId))
  return held.filter(({ seat }) => seat.insteadOf?.some(seatId => ids.has(seatId)))
})

/** A wheelchair space may overlap the seats that it replaces. */
function onOneSpot(all: readonly FoundSeat[]): FoundSeat[] {
  const cellOf = (x: number, y: number) => Math.floor(x) * 40_000 + Math.floor(y)
  const cells = new Map<number, FoundSeat[]>()
  const found = new Set<FoundSeat>()
  for (const one of all) {
    const { x, y, seatId, insteadOf } = one.seat
    const meets = ({ seat }: FoundSeat) =>
      (seat.x - x) ** 2 + (seat.y - y) ** 2 < spot ** 2 &&
      !insteadOf?.includes(seat.seatId) &&
      !seat.insteadOf?.includes(seatId)
    const other =
      cells.get(cellOf(x - spot, y - spot))?.find(meets) ??
      cells.get(cellOf(x + spot, y - spot))?.find(meets) ??
      cells.get(cellOf(x - spot, y + spot))?.find(meets) ??
      cells.get(cellOf(x + spot, y + spot))?.find(meets)
    if (other) found.add(other).add(one)
    const cell = cells.get(cellOf(x, y))
    if (cell) cell.push(one)
    else cells.set(cellOf(x, y), [one])
  }
  return [...found]
}
