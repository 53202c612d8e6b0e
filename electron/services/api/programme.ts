import type { ApiInput, ApiOutput } from '#shared/api/http/index'
import type { ApiListedEvent, OfferedEvent, OfferedType } from '#shared/api/http/programme'
import { eventPath } from '#shared/audience/links'
import { localAt } from '#shared/base/local-time'
import { Refusal } from '#shared/contract/refusals'
import { type Event, type TicketType, whyNotOnSale } from '#shared/events/event'
import { needsProof, pricesForPrograms } from '#shared/events/outsider-prices'
import { placeCount } from '#shared/events/place-count'
import { feeIn, withFeeMinor } from '#shared/selling/charges'
import {
  type EventInventory,
  hasFreePlace,
  listedEvent,
  placeIn,
  priceFromMinor,
  publicLink,
  publishedLeft,
  type ReplicaState,
  venueCharges,
  venueOf,
} from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import type { Announced } from './feeds/structured-data'
import { readPosition } from './order-lists'

interface Published {
  inventory: EventInventory
  event: Event
}

/** API clients can still request an event that is no longer listed. @throws Refusal `NOT_FOUND`, including for a draft */
export function publishedInventory({ inventories }: ReplicaState, eventId: string): Published {
  const inventory = inventories.get(eventId)
  const event = inventory?.event?.value
  if (!inventory || !event || event.status === 'draft')
    throw new Refusal('NOT_FOUND', { what: 'event', id: eventId })
  return { inventory, event }
}

/**
 * Whether an event overlaps a period. Each bound is a timestamp, or a whole day in the venue's time zone.
 * @throws Refusal `BAD_REQUEST` if the period ends before it begins
 */
function during({ from, until }: Pick<ApiInput<'listEvents'>, 'from' | 'until'>, timeZone: string) {
  const isDay = (bound: string) => !bound.includes('T')
  const dayOf = (at: string) => (isDay(at) ? at : localAt(Date.parse(at), timeZone).slice(0, 10))
  const isInOrder = (a?: string, b?: string) =>
    !a || !b || (isDay(a) || isDay(b) ? dayOf(a) <= dayOf(b) : Date.parse(a) <= Date.parse(b))
  if (!isInOrder(from, until))
    throw new Refusal('BAD_REQUEST', { issues: [{ path: 'until', message: 'is before “from”' }] })
  return ({ start, end = start }: Event) => isInOrder(from, end) && isInOrder(start, until)
}

const positionOf = ({ start, eventId }: Event) => `at${Date.parse(start)}.${eventId}`

/** Whether an event is listed after a position. @throws Refusal `BAD_REQUEST` */
function following(position: string | undefined) {
  const [atMs = '-Infinity', lastId = ''] = position ? readPosition(position, /^at(-?\d+)\.(.+)$/) : []
  return ({ start, eventId }: Event) =>
    Date.parse(start) === Number(atMs) ? eventId > lastId : Date.parse(start) > Number(atMs)
}

/** The programme as API clients see it. */
export function createProgramme(options: Uses<'replica' | 'clock'> & { freeToAll(): readonly string[] }) {
  const { replica, clock } = options
  const timeZone = () => venueOf(replica.state)?.timeZone ?? 'UTC'
  const typesOf = (inventory: EventInventory) =>
    [...inventory.ticketTypes.values()].map(({ value }) => value).sort((a, b) => a.rank - b.rank)
  const sells = (event: Event, type: TicketType) => !whyNotOnSale(event, type, clock.now(), timeZone())

  const feeOf = (event: Event) => feeIn(event, venueCharges(replica.state), 'online')
  const urlOf = ({ eventId }: Event) => publicLink(replica.state, eventPath(eventId))

  const row = ({ inventory, event }: Published): ApiListedEvent => {
    const priceMinor = priceFromMinor(replica.state, event.eventId, clock.now())
    return {
      ...event,
      address: placeIn(replica.state, event).address,
      url: urlOf(event),
      isOnSale: typesOf(inventory).some(type => sells(event, type)),
      left: publishedLeft(inventory),
      fromMinor: priceMinor && withFeeMinor({ priceMinor }, feeOf(event)),
    }
  }

  const offeredType = ({ inventory, event }: Published, type: TicketType): Omit<OfferedType, 'left'> => ({
    ...type,
    ...type.sells,
    ticketType: type.type,
    isOnSale: sells(event, type),
    isSoldOut: !hasFreePlace(inventory, type),
    perOrder: type.limits.perOrder,
    prices: pricesForPrograms(type, options.freeToAll()).map(price => ({
      ...price,
      needsProof: needsProof(price, type),
    })),
  })

  const offered = ({ inventory, event }: Published): OfferedEvent => ({
    ...event,
    ...row({ inventory, event }),
    timeZone: timeZone(),
    feeMinor: feeOf(event),
    ticketTypes: typesOf(inventory).map(type => ({
      ...offeredType({ inventory, event }, type),
      left: publishedLeft(inventory, type),
    })),
  })

  const announced = ({ inventory, event }: Published): Announced => ({
    event,
    place: placeIn(replica.state, event),
    url: urlOf(event),
    feeMinor: feeOf(event),
    ticketTypes: typesOf(inventory).map(type => offeredType({ inventory, event }, type)),
  })

  /** Soonest first. */
  const listed = (): Published[] =>
    [...replica.state.inventories.values()]
      .flatMap(inventory => {
        const event = listedEvent(inventory, clock.now())
        return event ? { inventory, event } : []
      })
      .sort(
        (a, b) =>
          Date.parse(a.event.start) - Date.parse(b.event.start) ||
          (a.event.eventId < b.event.eventId ? -1 : 1),
      )

  return {
    list({ limit, after, from, until, ...query }: ApiInput<'listEvents'>) {
      const isInPeriod = during({ from, until }, timeZone())
      const everything = { ...query, withTicketsLeft: false, limit: replica.state.inventories.size }
      const matching = new Set(replica.search(everything).eventIds)
      const follows = following(after)
      const all = listed().filter(
        ({ event }) => matching.has(event.eventId) && isInPeriod(event) && follows(event),
      )
      const last = all.length > limit ? all[limit - 1] : undefined
      return { events: all.slice(0, limit).map(row), next: last && positionOf(last.event) }
    },
    all: () => listed().map(announced),
    event: (eventId: string) => offered(publishedInventory(replica.state, eventId)),
    plan: (eventId: string): ApiOutput<'getPlan'> => ({
      areas: [...publishedInventory(replica.state, eventId).inventory.areas.values()].flatMap(
        ({ area, section }) =>
          area ? { ...area.value, places: placeCount(area.value), rows: section?.rows } : [],
      ),
    }),
  }
}
