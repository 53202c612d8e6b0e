import type { Event } from '#shared/events/event'
import type { NewArea, NewTicketType } from '#shared/events/new-event'
import { isForOne } from '#shared/events/price-terms'
import { type Entry, floorId, otherPricesAtMost } from '#shared/imports/entries'
import { keyspace, planKey } from '../../../keyspace'
import type { ReplicaState } from '../../../replica'
import { firstNames } from '../../settings'
import { termsOf } from '../house/terms'
import { listedPriceType, newPriceType } from './price-types'

/* A file has the same prices for all places of a performance; the house has them by ticket type. */

type Performance = Entry<'events'>

/** Undefined unless all its tickets have the same first price. */
export function singlePrice({ houses }: ReplicaState, { eventId }: Event): number | undefined {
  const prices = new Set(
    [...(houses.get(eventId)?.ticketTypes.values() ?? [])].map(({ value }) => value.prices[0]?.priceMinor),
  )
  return prices.size === 1 ? [...prices][0] : undefined
}

/** The further prices for one person that all its tickets have alike. */
export function otherPrices({ houses }: ReplicaState, { eventId }: Event): Performance['otherPrices'] {
  const all = [...(houses.get(eventId)?.ticketTypes.values() ?? [])].map(({ value }) =>
    value.prices.slice(1).filter(isForOne),
  )
  const alike = all[0]?.filter(one =>
    all.every(prices =>
      prices.some(own => own.priceType === one.priceType && own.priceMinor === one.priceMinor),
    ),
  )
  return alike?.length
    ? alike.slice(0, otherPricesAtMost).map(({ name, priceMinor }) => ({ name, priceMinor }))
    : undefined
}

/** With a price, each zone and each standing area gets a ticket at that price. */
export function placesOf(
  state: ReplicaState,
  { plan, capacity, priceMinor, otherPrices: others = [] }: Performance,
) {
  const version = plan && state.plans.get(planKey(plan))?.value
  const floor = { kind: 'general-admission', areaId: floorId, name: firstNames(state).area } as const
  const areas = !plan && capacity ? [{ ...floor, capacity } satisfies NewArea] : []
  if (priceMinor === undefined) return { areas, ticketTypes: [] }
  const { priceType, priceName, venueId } = termsOf(state, {})
  const sections = (version?.sections ?? []).map(({ sectionId }) =>
    state.sections.get(keyspace.section.key(venueId, sectionId)),
  )
  const painted = new Set(
    sections.flatMap(own => own?.value.rows.flatMap(row => row.seats.map(seat => seat.zone)) ?? []),
  )
  const sold: Pick<NewTicketType, 'name' | 'sells'>[] = [
    ...(version?.zones ?? []).flatMap(({ zoneId, name }) =>
      painted.has(zoneId) ? { name, sells: { by: 'zones' as const, zones: [zoneId] } } : [],
    ),
    ...[...(version?.standing ?? []), ...areas].map(({ areaId, name }) => ({
      name,
      sells: { by: 'area' as const, areaId },
    })),
  ]
  const prices = [{ priceType, name: priceName, priceMinor }]
  const isFree = (own: { priceType: string }) => prices.every(had => had.priceType !== own.priceType)
  for (const other of others) {
    // Two columns may mean one of the house's price types, such as `Concession` and `OAP`.
    const named = [listedPriceType(state, other.name) ?? [], newPriceType(other.name)].flat().find(isFree)
    if (named) prices.push({ ...other, ...named })
  }
  return {
    areas,
    ticketTypes: sold.map((own, n) => ({
      ...own,
      type: `ticket-${n + 1}`,
      note: '',
      prices,
      perOrder: null,
    })),
  }
}
