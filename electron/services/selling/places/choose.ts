import { Refusal } from '#shared/contract/refusals'
import { type Event, type TicketType, whyNotOnSale } from '#shared/events/event'
import { termsOf } from '#shared/events/price-terms'
import { accessFirst } from '#shared/halls/access'
import { coded } from '#shared/languages/coded'
import type { Place, TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { ticketCharges } from '#shared/selling/charges'
import type { PlaceSelection } from '#shared/selling/contract'
import { largestGroup } from '#shared/selling/group'
import { slotState } from '#shared/selling/occupancy'
import { isComp } from '#shared/users/approvals'
import { keyspace } from '../../../data/keyspace'
import {
  type AreaState,
  type EventInventory,
  freeSlots,
  type PlaceFound,
  placeAt,
  type ReplicaState,
  type RequiredPlace,
  stateOf,
  type Versioned,
  venueCharges,
  venueOf,
} from '../../../data/replica'
import { freeToAll } from '../../settings'
import { bestPlaces } from './best'
import { requireNotLent } from './conflicts'
import { neededFree, requireNoRivals, rivalsAmong } from './rivals'

/**
 * A resolved request: priced tickets, and the ticket types whose revisions guarantee those prices. A party's tickets get
 * their shares later, from `withPartyShares`, once all the tickets of the basket or order are known.
 */
export interface PlaceChoice {
  lines: TicketLine[]
  ticketTypes: Versioned<TicketType>[]
  currency: string
  /** Whether some places were drawn at random, in which case others can be tried after a conflict. */
  random: boolean
  /** `lines`, followed by its fallbacks, which are other sets of places at the same prices. */
  alternatives: readonly (readonly TicketLine[])[]
  /** The places that must be unclaimed before a line can be taken, namely the line's own place and its rivals. */
  needs(line: TicketLine): readonly RequiredPlace[]
}

/**
 * Turns a cashier's request into tickets, using this terminal's replica. The result is provisional: the transaction
 * compares every ticket type and every slot.
 * @param taken places to exclude, in addition to those taken in the replica
 * @param own places that may be drawn although they are taken, because the caller holds them
 * @param isEarly allows tickets that are not on sale yet
 * @param few how many of the best groups to draw from (default 8)
 * @throws Refusal `NOT_FOUND`, `NOT_ON_SALE`, `SOLD_OUT`, `LIMIT_EXCEEDED`, `ONE_CURRENCY`, and `SEAT_TAKEN` for a place
 * that is requested twice or together with its rival
 */
export function choose(
  state: ReplicaState,
  wanted: readonly PlaceSelection[],
  options: {
    nowMs: number
    taken: readonly Place[]
    own?: readonly Place[]
    already: readonly TicketLine[]
    random: () => number
    few?: number
    isEarly?: boolean
  },
): PlaceChoice {
  const lines: TicketLine[] = []
  const ticketTypes = new Map<string, Versioned<TicketType>>()
  const currencies = new Set<string>()
  const rules = rulesOf(state)
  const named = wanted.filter(want => want.pick === 'slot')
  /** The candidate groups for each best-available request, in order. */
  const best: TicketLine[][][] = []
  // Best-available requests go last, and choose from the seats that the other requests leave.
  for (const want of [...wanted].sort((a, b) => Number(a.pick === 'best') - Number(b.pick === 'best'))) {
    const { inventory, event, type } = find(state, want)
    const reason = whyNotOnSale(event, type.value, options.nowMs, venueOf(state)?.timeZone)
    if (reason && !(options.isEarly && reason === 'not-yet'))
      throw new Refusal('NOT_ON_SALE', {
        name: `${event.name}, ${type.value.name}`,
        start: event.start,
        reason,
      })
    ticketTypes.set(keyspace.ticketType.key(event.eventId, type.value.type), type)
    currencies.add(event.currency)
    const taken = [...options.taken, ...lines]
    if (want.pick === 'best') {
      const prices = (n: number) => want.priceTypes?.[n] ?? want.priceType ?? ''
      const party = named.filter(({ eventId }) => eventId === want.eventId)
      const groups = bestPlaces(state, inventory, type.value, want, { few: 8, ...options, taken, party }).map(
        group => {
          const inTurn = accessFirst(group, place => place.kind)
          return group.map(place => ticket(event, type.value, prices(inTurn.indexOf(place)), place, rules))
        },
      )
      best.push(groups)
      lines.push(...(groups[0] ?? []))
      continue
    }
    const places =
      want.pick === 'slot'
        ? [oneSlot(state, inventory, type.value, want)]
        : anySlots(state, inventory, type.value, want, { ...options, taken: [...taken, ...named] })
    for (const place of places)
      lines.push(once(lines, ticket(event, type.value, want.priceType, place, rules)))
  }
  const all = [...options.already, ...lines]
  requireNoRivals(state, lines, all)
  requireNotLent(state, lines, options.own)
  for (const type of ticketTypes.values()) withinLimit(type.value, all)
  if (lines.length > 100 || ticketTypes.size > 20)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneStep(), limit: 100 })
  // A larger basket could be held but not sold, because a sale is one transaction.
  if (all.length > largestGroup)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneBasket(), limit: largestGroup })
  const [currency, other] = currencies
  if (currency === undefined || other !== undefined) throw new Refusal('ONE_CURRENCY', {})
  const offers = best.length > 0 ? together(lines, best) : [lines]
  return {
    lines,
    ticketTypes: [...ticketTypes.values()],
    currency,
    random: wanted.some(want => want.pick !== 'slot'),
    alternatives: offers.filter(offer => rivalsAmong(state, offer, offer).length === 0),
    needs: neededFree(state),
  }
}

/**
 * Combines several best-available requests: the first group of each, then the second of each, and so on, provided the
 * groups do not overlap.
 * @param lines all tickets of the first choice
 */
function together(lines: readonly TicketLine[], best: readonly TicketLine[][][]): TicketLine[][] {
  const firsts = new Set(best.flatMap(groups => groups[0] ?? []))
  const fixed = lines.filter(line => !firsts.has(line))
  const offers = Array.from({ length: Math.max(...best.map(groups => groups.length)) }, (_, n) => {
    const chosen = [...fixed]
    for (const groups of best) {
      const inTurn = [...groups.slice(n), ...groups.slice(0, n)]
      const group = inTurn.find(each => !each.some(line => chosen.some(other => isSamePlace(other, line))))
      if (!group) return []
      chosen.push(...group)
    }
    return chosen
  })
  return offers.filter(offer => offer.length === lines.length)
}

/** Refuses a place that is requested twice in one step: etcd rejects a transaction that writes a key twice. */
function once(lines: readonly TicketLine[], line: TicketLine): TicketLine {
  const { eventId, areaId, slot, placeLabel } = line
  if (lines.some(other => other.slot === slot && other.areaId === areaId && other.eventId === eventId))
    throw new Refusal('SEAT_TAKEN', { taken: [{ eventId, areaId, slot, placeLabel, state: 'hold' }] })
  return line
}

/** The ticket for a place, whether or not it is on sale now. @throws Refusal `NOT_FOUND` */
export function ticketAt(state: ReplicaState, want: PlaceSelection & { pick: 'slot' }) {
  const { inventory, event, type } = find(state, want)
  const place = oneSlot(state, inventory, type.value, want)
  return { event, type, line: ticket(event, type.value, want.priceType, place, rulesOf(state)) }
}

function find(state: ReplicaState, want: PlaceSelection) {
  const inventory = state.inventories.get(want.eventId)
  const event = inventory?.event?.value
  if (!inventory || !event) throw new Refusal('NOT_FOUND', { what: 'event', id: want.eventId })
  const type = inventory.ticketTypes.get(want.ticketType)
  if (!type) throw new Refusal('NOT_FOUND', { what: 'ticket type', id: want.ticketType })
  return { inventory, event, type }
}

function oneSlot(
  state: ReplicaState,
  inventory: EventInventory,
  type: TicketType,
  want: PlaceSelection & { pick: 'slot' },
): PlaceFound {
  const found = placeAt(state, inventory, want)
  const sold =
    found &&
    (found.zone === undefined
      ? type.sells.by === 'area' && type.sells.areaId === want.areaId
      : type.sells.by === 'zones' && type.sells.zones.includes(found.zone))
  if (!sold) throw new Refusal('NOT_FOUND', { what: 'place', id: `${want.areaId} ${want.slot}` })
  return found
}

/**
 * Picks the caller's own places first, then available numbers at random. If all tills took the lowest number, they would
 * collide on every sale, which is 5 times slower with 8 tills and 15 times slower with 32.
 */
function anySlots(
  state: ReplicaState,
  inventory: EventInventory,
  type: TicketType,
  want: PlaceSelection & { pick: 'any' },
  { taken, own = [], random }: { taken: readonly Place[]; own?: readonly Place[]; random: () => number },
): PlaceFound[] {
  const kept = type.sells.by === 'area' ? inventory.areas.get(type.sells.areaId) : undefined
  const area = kept?.area?.value
  if (!kept || area?.kind !== 'general-admission')
    throw new Refusal('NOT_FOUND', { what: 'standing area', id: want.ticketType })
  const slotsOf = (places: readonly Place[]) =>
    places.filter(p => p.eventId === want.eventId && p.areaId === area.areaId).map(p => p.slot)
  const others = new Set(slotsOf(taken))
  const again = slotsOf(own)
    .filter(slot => !others.has(slot))
    .slice(0, want.count)
  const more = draw(kept, area.capacity, want.count - again.length, new Set([...others, ...again]), random)
  const drawn = [...again, ...more]
  if (drawn.length < want.count) throw new Refusal('SOLD_OUT', { areaName: area.name, left: drawn.length })
  return drawn.flatMap(slot => placeAt(state, inventory, { areaId: area.areaId, slot }) ?? [])
}

/** In a half-sold area, finding an available place takes two random draws on average. Only a fuller area needs a full scan. */
const throwsPerPlace = 8

function draw(
  kept: AreaState,
  capacity: number,
  count: number,
  others: ReadonlySet<number>,
  random: () => number,
): number[] {
  const drawn = new Set<number>()
  const isLeft = (slot: number) =>
    stateOf(kept.claims, slot) === slotState.free && !others.has(slot) && !drawn.has(slot)
  for (let throws = 0; throws < count * throwsPerPlace && drawn.size < count; throws++) {
    const slot = Math.floor(random() * capacity)
    if (slot < capacity && isLeft(slot)) drawn.add(slot)
  }
  if (drawn.size === count) return [...drawn]
  const free = freeSlots(kept.claims, capacity).filter(isLeft)
  while (drawn.size < count && free.length > 0) {
    const at = Math.floor(random() * free.length)
    const slot = free[at]
    const last = free.pop()
    if (slot === undefined || last === undefined) break
    if (at < free.length) free[at] = last
    drawn.add(slot)
  }
  return [...drawn]
}

const rulesOf = (state: ReplicaState) => ({ free: freeToAll(state), charges: venueCharges(state) })

function ticket(
  event: Event,
  type: TicketType,
  priceType: string,
  place: PlaceFound,
  { free, charges }: ReturnType<typeof rulesOf>,
): TicketLine {
  const price = type.prices.find(candidate => candidate.priceType === priceType)
  if (!price) throw new Refusal('NOT_FOUND', { what: 'price', id: priceType })
  return {
    eventId: event.eventId,
    areaId: place.area.areaId,
    slot: place.slot,
    areaName: place.area.name,
    placeLabel: place.placeLabel,
    eventName: event.name,
    eventStart: event.start,
    ticketType: type.type,
    ticketName: type.name,
    priceType,
    priceName: price.name,
    priceMinor: price.priceMinor,
    ...termsOf(price),
    ...ticketCharges(event, charges),
    ...(isComp({ priceType, prices: type.prices }, free) && { isComp: true }),
    ...(place.kind && place.kind !== 'seat' && { seatKind: place.kind }),
    ...(place.door && { door: place.door }),
    ...(place.viewNote && { viewNote: place.viewNote }),
  }
}

function withinLimit(type: TicketType, lines: readonly TicketLine[]): void {
  const limit = type.limits.perOrder
  if (limit === undefined) return
  const count = lines.filter(line => line.eventId === type.eventId && line.ticketType === type.type).length
  if (count > limit) throw new Refusal('LIMIT_EXCEEDED', { name: type.name, limit })
}
