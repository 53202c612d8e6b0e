import { productionOf, usualName } from '#shared/events/production-of'
import type { PriceList, Production } from '#shared/events/productions'
import { isSameName } from '#shared/events/venue-lists'
import { availabilityIn, eventRow, type ReplicaState } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { dateCounts } from './joining'
import { isOpen, type KnownEvent, knownEvents } from './known-events'

/** A production with all its dates, including past and cancelled ones. @throws Refusal `NOT_FOUND` */
export function readProduction(state: ReplicaState, productionId: string, nowMs: number): Production {
  const all = knownEvents(state).sort((a, b) => Date.parse(a.event.start) - Date.parse(b.event.start))
  const own = all.filter(({ event }) => productionOf(event) === productionId)
  const open = own.filter(({ event }) => isOpen(event, nowMs))
  found(own[0], 'event', productionId)
  const name = usualName((open.length > 0 ? open : own).map(({ event }) => event))
  const counts = dateCounts(state)
  const isOtherSingle = (id: string) => id !== productionId && counts.get(id) === 1
  return {
    productionId,
    name,
    dates: own.map(({ event }) => {
      const { eventId, start, end, doors, salesFrom, salesUntil, onlineFrom, location, status, currency } =
        event
      const inventory = state.inventories.get(eventId)
      const { left, access, unpriced } = availabilityIn(inventory)
      const { capacity = 0, sold = 0 } = eventRow(inventory) ?? {}
      const times = { start, end, doors, salesFrom, salesUntil, onlineFrom, isOpen: isOpen(event, nowMs) }
      return { eventId, location, status, currency, capacity, sold, left, access, unpriced, ...times }
    }),
    priceLists: priceListsOf(open.length > 0 ? open : own),
    namesakes: all
      .filter(({ event }) => isOtherSingle(productionOf(event)) && isSameName(event.name, name))
      .map(({ event: { eventId, start, location } }) => ({ eventId, start, location })),
  }
}

function priceListsOf(performances: readonly KnownEvent[]): PriceList[] {
  const lists = new Map<string, PriceList>()
  for (const { event, types } of performances) {
    const tickets = types
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ type, name, prices }) => ({ type, name, prices }))
    const amounts = tickets.flatMap(({ type, prices }) =>
      prices.map(price => `${type} ${price.priceType} ${price.priceMinor}`),
    )
    const key = [event.currency, ...amounts.sort()].join()
    const list: PriceList = lists.get(key) ?? { eventIds: [], currency: event.currency, tickets }
    list.eventIds.push(event.eventId)
    lists.set(key, list)
  }
  return [...lists.values()].sort((a, b) => b.eventIds.length - a.eventIds.length)
}
