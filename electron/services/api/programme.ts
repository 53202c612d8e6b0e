import type { Answer, Asked } from '#shared/api/http/index'
import type { ListedEvent, OfferedEvent } from '#shared/api/http/programme'
import { Refusal } from '#shared/contract/refusals'
import { type Event, placeCount, type TicketType, whyNotOnSale } from '#shared/events/event'
import { pricesForPrograms } from '#shared/events/outsider-prices'
import { feeIn } from '#shared/selling/charges'
import { canBeTaken } from '#shared/selling/occupancy'
import {
  eventRow,
  type HouseState,
  houseCharges,
  listedEvent,
  type ReplicaState,
  shownState,
  venueOf,
} from '../../replica'
import { houseClockMs } from '../../terminal/house-clock'
import type { Uses } from '../../terminal/uses'

interface Published {
  house: HouseState
  event: Event
}

/** Programs may still ask for an event that is no longer listed. @throws Refusal `NOT_FOUND`, also for a draft */
export function publishedHouse({ houses }: ReplicaState, eventId: string): Published {
  const house = houses.get(eventId)
  const event = house?.event?.value
  if (!house || !event || event.status === 'draft')
    throw new Refusal('NOT_FOUND', { what: 'event', id: eventId })
  return { house, event }
}

/** It stops at the first free place, so a feed of the whole programme stays cheap. */
function hasFreePlace({ areas }: HouseState, { sells }: TicketType): boolean {
  return [...areas].some(([areaId, kept]) => {
    const isFree = (slot: number) => canBeTaken(shownState(kept, slot))
    if (sells.by === 'zones')
      return kept.section?.rows.some(({ seats }) =>
        seats.some(({ zone, slot }) => sells.zones.includes(zone) && isFree(slot)),
      )
    const capacity = areaId === sells.areaId ? (kept.area?.value.capacity ?? 0) : 0
    for (let slot = 0; slot < capacity; slot++) if (isFree(slot)) return true
    return false
  })
}

/** What is on, as programs see it. */
export function createProgramme(options: Uses<'replica' | 'clock'> & { freeToAll(): readonly string[] }) {
  const { replica, clock } = options
  const nowMs = () => houseClockMs(replica.state.presences, clock.now())
  const timeZone = () => venueOf(replica.state)?.timeZone ?? 'UTC'
  const typesOf = (house: HouseState) => [...house.ticketTypes.values()].map(({ value }) => value)
  const sells = (event: Event, type: TicketType) => !whyNotOnSale(event, type, nowMs(), timeZone())

  const row = ({ house, event }: Published): ListedEvent => ({
    ...event,
    isOnSale: typesOf(house).some(type => sells(event, type)),
    left: eventRow(house)?.left ?? 0,
  })

  const offeredType = (
    { house, event }: Published,
    type: TicketType,
  ): OfferedEvent['ticketTypes'][number] => ({
    ...type,
    ...type.sells,
    ticketType: type.type,
    isOnSale: sells(event, type),
    isSoldOut: !hasFreePlace(house, type),
    perOrder: type.limits.perOrder,
    prices: pricesForPrograms(type, options.freeToAll()),
  })

  const offered = ({ house, event }: Published): OfferedEvent => {
    const types = typesOf(house).sort((a, b) => a.rank - b.rank)
    return {
      ...event,
      ...row({ house, event }),
      timeZone: timeZone(),
      feeMinor: feeIn(event, houseCharges(replica.state)),
      ticketTypes: types.map(type => offeredType({ house, event }, type)),
    }
  }

  /** The next one first. */
  const listed = (): Published[] =>
    [...replica.state.houses.values()]
      .flatMap(house => {
        const event = listedEvent(house, nowMs())
        return event ? { house, event } : []
      })
      .sort((a, b) => Date.parse(a.event.start) - Date.parse(b.event.start))

  return {
    list({ limit, ...query }: Asked<'listEvents'>) {
      const everything = { ...query, withTicketsLeft: false, limit: replica.state.houses.size }
      const matching = new Set(replica.search(everything).eventIds)
      return listed()
        .filter(({ event }) => matching.has(event.eventId))
        .slice(0, limit)
        .map(row)
    },
    all: () => listed().map(offered),
    event: (eventId: string) => offered(publishedHouse(replica.state, eventId)),
    plan: (eventId: string): Answer<'getPlan'> => ({
      areas: [...publishedHouse(replica.state, eventId).house.areas.values()].flatMap(({ area, section }) =>
        area ? { ...area.value, places: placeCount(area.value), rows: section?.rows } : [],
      ),
    }),
  }
}
