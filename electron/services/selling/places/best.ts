import { Refusal } from '#shared/contract/refusals'
import type { Area, TicketType } from '#shared/events/event'
import type { Place } from '#shared/orders/order'
import { besideOf } from '#shared/selling/beside'
import {
  aboutAsGood,
  type BestGroup,
  bestGroups,
  isAsParted,
  leftOf,
  type SeatedPart,
} from '#shared/selling/best-available'
import { slotState } from '#shared/selling/occupancy'
import { freeOfRivals } from '#shared/selling/rivals'
import type { WantedBest } from '#shared/selling/wanted-best'
import {
  type EventInventory,
  type PlaceFound,
  placeAt,
  type ReplicaState,
  stagesOf,
  stateOf,
} from '../../../data/replica'

/** The first choice is drawn from at most this many groups. */
const widestSpread = 64
/** How many alternative groups one request offers. Each makes the request larger. */
const offered = 5
/** How many groups a request offers when few seats are left and all tills are competing for them. */
const offeredAtLast = 16

/**
 * The groups of seats for a request, in the order in which to try them. Tills would collide if they all chose the very
 * best group, so the first is drawn at random from the top `few`. The others are fallbacks in case another till wins the
 * race.
 * @param taken places to exclude, in addition to those taken in the replica
 * @param own places that can be offered although they are taken, because the caller holds them
 * @param party specific places in the same request; seats next to them are preferred
 * @throws Refusal `NOT_FOUND` if no numbered seats are sold, `SOLD_OUT` with the number and location of the remaining
 * seats
 */
export function bestPlaces(
  state: ReplicaState,
  inventory: EventInventory,
  type: TicketType,
  want: WantedBest,
  options: {
    taken: readonly Place[]
    own?: readonly Place[]
    party?: readonly Place[]
    few: number
    random: () => number
  },
): PlaceFound[][] {
  const { few, random, party = [] } = options
  const zones = type.sells.by === 'zones' ? type.sells.zones : []
  const parts = seatedParts(state, inventory, want, options)
  if (zones.length === 0 || parts.length === 0)
    throw new Refusal('NOT_FOUND', { what: 'seated area', id: want.areaId ?? want.ticketType })
  const { count, accessible: wheelchairs } = want
  const most = Math.min(widestSpread, Math.max(offeredAtLast, few * 2 ** (offered - 1)))
  const ranked = bestGroups(parts, { count, zones, wheelchairs, most })
  if (ranked.length === 0) throw soldOut(parts, zones, type, want)
  const offers = inTurn(ranked, few, ranked.length < most ? offeredAtLast : offered, random)
  const seats = offers.map(group => group.seats.map(({ areaId, seat: { slot } }) => ({ areaId, slot })))
  const beside = party.length > 0 && !wheelchairs ? besideOf(parts, party, { count, zones }) : undefined
  return [...(beside ? [beside.seats] : []), ...seats].map(group =>
    group.flatMap(seat => placeAt(state, inventory, seat) ?? []),
  )
}

/**
 * Draws the first group at random from the top `few`, considering only groups that are nearly as good as the best. Each
 * further group is drawn from a pool twice as large, because tills that followed the same list would collide at every
 * step.
 */
function inTurn(
  ranked: readonly BestGroup[],
  few: number,
  offers: number,
  random: () => number,
): BestGroup[] {
  const [first] = drawn(aboutAsGood(ranked.slice(0, few)), random)
  if (!first) return []
  const chosen = [first]
  for (let wide = few * 2; chosen.length < offers; wide *= 2) {
    const [next, ...others] = ranked.filter(group => !chosen.includes(group))
    if (!next) break
    const alike = [next, ...others.filter(group => isAsParted(group, next))]
    chosen.push(...drawn(alike.slice(0, Math.max(1, wide - chosen.length)), random))
  }
  return chosen
}

/** Returns a list containing one random group, or an empty list if `groups` is empty. */
function drawn(groups: readonly BestGroup[], random: () => number): BestGroup[] {
  const at = Math.floor(random() * groups.length)
  return groups.slice(at, at + 1)
}

interface AreaPart extends SeatedPart {
  area: Area
}

/** An event's seated areas, each with a predicate for the seats on offer. Only the predicate needs the event to be loaded. */
export function seatedParts(
  state: ReplicaState,
  inventory: EventInventory,
  want: Pick<WantedBest, 'eventId' | 'areaId'>,
  { taken, own = [] }: { taken: readonly Place[]; own?: readonly Place[] },
): AreaPart[] {
  const stages = inventory.event ? stagesOf(state, inventory.event.value) : []
  return [...inventory.areas].flatMap(([areaId, kept]) => {
    const [area, section] = [kept.area?.value, kept.section]
    if (area?.kind !== 'seated' || (want.areaId !== undefined && want.areaId !== areaId)) return []
    if (!section) return []
    const slotsOf = (places: readonly Place[]) =>
      new Set(places.filter(p => p.eventId === want.eventId && p.areaId === areaId).map(p => p.slot))
    const others = slotsOf(taken)
    const mine = slotsOf(own)
    const isUnclaimed = (slot: number) =>
      slot < area.capacity &&
      (stateOf(kept.claims, slot) === slotState.free || mine.has(slot)) &&
      !others.has(slot)
    const stage = stages.find(({ stageId }) => stageId === section.stageId)
    return [{ area, areaId, section, stage, isFree: freeOfRivals(section, isUnclaimed) }]
  })
}

function soldOut(
  parts: readonly AreaPart[],
  zones: readonly string[],
  type: TicketType,
  { accessible = 0 }: WantedBest,
): Refusal {
  const left = [...leftOf(parts, zones).values()]
  const sum = (kind: 'seats' | 'wheelchairs') => left.reduce((total, each) => total + each[kind], 0)
  const kind = sum('wheelchairs') < accessible ? 'wheelchairs' : 'seats'
  const where = parts.flatMap(({ area }, n) => {
    const count = left[n]?.[kind] ?? 0
    const { eventId, areaId, name: areaName } = area
    return count > 0 ? [{ eventId, areaId, areaName, left: count }] : []
  })
  const [only, ...more] = parts
  return new Refusal('SOLD_OUT', {
    areaName: only && more.length === 0 ? only.area.name : type.name,
    left: sum(kind),
    where,
    ...(kind === 'wheelchairs' && { wheelchairPlaces: true }),
  })
}

/** How widely a till spreads its choice of best seats. More collisions make the spread wider. */
export interface Spread {
  /** The size of the pool that the first group is drawn from. */
  readonly few: number
  /** Records whether another till had already taken a request's first group. */
  met(others: boolean): void
}

/** Without contention, a till offers the very best seats. Its spread doubles after a collision, then narrows gradually. */
export function createSpread(): Spread {
  let few = 1
  return {
    get few() {
      return Math.ceil(few)
    },
    met(others) {
      few = others ? Math.min(widestSpread, few * 2) : Math.max(1, few * (15 / 16))
    },
  }
}
