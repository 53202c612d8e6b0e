import { Refusal } from '#shared/contract/refusals'
import { type Event, salesEndMs, type TicketType } from '#shared/events/event'
import { isPaidByOne } from '#shared/events/price-terms'
import { isSameName } from '#shared/events/venue-lists'
import { seatLabel } from '#shared/halls/place-label'
import type { Seat, Section } from '#shared/halls/venue'
import { seatName } from '#shared/seasons/card'
import { datesIn, type Package } from '#shared/seasons/package'
import type { ReplicaState } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { seatedParts } from '../selling'

/** A seat on one date. Its `name` identifies it across dates that use different plans. */
export interface NightSeat extends Pick<Seat, 'slot' | 'x' | 'y' | 'kind'> {
  name: string
  areaId: string
  areaName: string
  placeLabel: string
  zoneId: string
  /** All the seats in the same row, in order. */
  row: readonly NightSeat[]
}

/** One date of a package, as this terminal currently sees it. */
export interface SeasonNight {
  event: Event
  /** Sorted by rank. */
  types: TicketType[]
  parts: ReturnType<typeof seatedParts>
  seats(): NightSeat[]
  seat(name: string): NightSeat | undefined
  /** The first ticket type that sells the seat. The type's name is used as the package's zone. */
  typeOf(seat: NightSeat): TicketType | undefined
  isFree(seat: NightSeat): boolean
}

const indexed = new WeakMap<Section, Map<string, NightSeat>>()

function seatsOf({ section, areaId, area }: SeasonNight['parts'][number]): Map<string, NightSeat> {
  const known = indexed.get(section)
  if (known) return known
  const seats = new Map<string, NightSeat>()
  for (const { label: rowLabel, seats: own } of section.rows) {
    const row: NightSeat[] = []
    for (const { slot, x, y, kind, zone: zoneId, label } of own) {
      const place = { areaName: area.name, placeLabel: seatLabel(rowLabel, label) }
      const seat = { ...place, name: seatName(place), areaId, slot, x, y, kind, zoneId, row }
      row.push(seat)
      seats.set(seat.name, seat)
    }
  }
  indexed.set(section, seats)
  return seats
}

/** @throws Refusal `NOT_FOUND` */
export function nightOf(state: ReplicaState, eventId: string): SeasonNight {
  const inventory = found(state.inventories.get(eventId), 'event', eventId)
  const event = found(inventory.event?.value, 'event', eventId)
  const types = [...inventory.ticketTypes.values()].map(({ value }) => value).sort((a, b) => a.rank - b.rank)
  const parts = seatedParts(state, inventory, { eventId }, { taken: [] })
  const typeOf = ({ zoneId }: NightSeat) =>
    types.find(
      ({ sells, state }) => state !== 'closed' && sells.by === 'zones' && sells.zones.includes(zoneId),
    )
  return {
    event,
    types,
    parts,
    typeOf,
    seats: () => parts.flatMap(part => [...seatsOf(part).values()]),
    seat: name => parts.map(part => seatsOf(part).get(name)).find(Boolean),
    isFree: seat =>
      typeOf(seat) !== undefined && parts.some(part => part.areaId === seat.areaId && part.isFree(seat.slot)),
  }
}

/**
 * The dates of a package that a customer has chosen, earliest first.
 * @throws Refusal `SEASON_REFUSED` if the number of dates is wrong; `NOT_ON_SALE` if a date cannot be sold
 */
export function nightsOf(
  state: ReplicaState,
  pack: Package,
  eventIds: readonly string[],
  nowMs: number,
): [SeasonNight, ...SeasonNight[]] {
  const chosen = [...new Set(eventIds)].filter(eventId => pack.eventIds.includes(eventId))
  const [first, ...later] = chosen
    .map(eventId => nightOf(state, eventId))
    .sort((a, b) => Date.parse(a.event.start) - Date.parse(b.event.start))
  if (!first || chosen.length !== datesIn(pack) || chosen.length < eventIds.length)
    throw new Refusal('SEASON_REFUSED', { reason: 'dates' })
  for (const { event } of [first, ...later]) {
    const { name, start, status } = event
    const reason =
      status === 'cancelled'
        ? status
        : status !== 'on-sale'
          ? 'closed'
          : salesEndMs(event) <= nowMs && 'ended'
    if (reason) throw new Refusal('NOT_ON_SALE', { name, start, reason })
  }
  return [first, ...later]
}

export const typeNamed = ({ types }: SeasonNight, zone: string): TicketType | undefined =>
  types.find(({ name }) => isSameName(name, zone))

/** The single-ticket price that determines a date's share. Uses the same price type if available, or else the full price. */
export const singlePrice = ({ prices }: TicketType, priceType: string) =>
  prices.find(price => price.priceType === priceType && isPaidByOne(price)) ??
  prices.find(isPaidByOne) ??
  prices[0]
