import { z } from 'zod'
import type { Area, TicketType } from '../events/event'
import { placeCount } from '../events/place-count'
import { isSoldBy } from '../events/sold-by'
import { isForAnybody } from '../halls/seat-kind'
import type { Seat } from '../halls/venue'

export const availability = z.object({
  /** The available places: those that are unclaimed, have a price, and can be sold with a price key. */
  left: z.number(),
  /** The unclaimed access seats that have a price. They are not part of `left`. */
  access: z.number(),
})
export type Availability = z.infer<typeof availability>

/**
 * How a seat counts while nobody has claimed it.
 * - `left`: a price key can sell it, so it is available.
 * - `access`: it is sold only on request, like a wheelchair space or companion seat, and is counted separately.
 * - `spare`: it is a wheelchair space that replaces other seats, and is not counted in addition to them.
 */
export const countedAs = ({ kind, insteadOf }: Pick<Seat, 'kind' | 'insteadOf'>) =>
  insteadOf ? 'spare' : isForAnybody(kind) ? 'left' : 'access'

/** An area's slots by price zone, sorted by how they count. */
export type ZoneSlots = Map<string, Record<ReturnType<typeof countedAs>, number[]>>

export function zoneSlotsOf(seats: readonly Pick<Seat, 'slot' | 'zone' | 'kind' | 'insteadOf'>[]): ZoneSlots {
  const zones: ZoneSlots = new Map()
  for (const seat of seats) {
    if (!zones.has(seat.zone)) zones.set(seat.zone, { left: [], access: [], spare: [] })
    zones.get(seat.zone)?.[countedAs(seat)].push(seat.slot)
  }
  return zones
}

/** An area and its current claims, as either the core or a page knows them. */
export interface CountedArea {
  area: Area
  /** Undefined for a standing area. */
  zones: ZoneSlots | undefined
  /** The number of slots for which `isFree` is true. It spares most areas a visit to every seat after each sale. */
  free: number
  isFree(slot: number): boolean
}

/**
 * Counts what is left of the places that `types` sell. Every screen gets its figure from here.
 * @returns also the `capacity` that `types` cover, and the number of unclaimed places that they leave `unpriced`
 */
export function availabilityOf(areas: Iterable<CountedArea>, types: readonly Pick<TicketType, 'sells'>[]) {
  const total = { capacity: 0, left: 0, access: 0, unpriced: 0 }
  for (const { area, zones = [], free, isFree } of areas) {
    const isPriced = (zone?: string) => types.some(type => isSoldBy(type, { area, zone }))
    const priced = [...zones].flatMap(([zone, slots]) => (isPriced(zone) ? slots : []))
    const sum = (of: (slots: (typeof priced)[number]) => number) =>
      priced.reduce((n, slots) => n + of(slots), 0)
    const isWhole = isPriced() || (priced.length > 0 && priced.length === [...zones].length)
    const access = sum(slots => slots.access.filter(isFree).length)
    const left = isWhole ? free - access : sum(slots => slots.left.filter(isFree).length)
    total.capacity += isWhole ? placeCount(area) : sum(slots => slots.left.length + slots.access.length)
    total.left += left
    total.access += access
    total.unpriced += free - left - access
  }
  return total
}
