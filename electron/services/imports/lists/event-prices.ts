import type { Event } from '#shared/events/event'
import type { NewArea, NewTicketType } from '#shared/events/new-event'
import { isForOne } from '#shared/events/price-terms'
import type { PlanVersion } from '#shared/halls/halls'
import { floorId, type ImportEntry, otherPricesAtMost, partPricesAtMost } from '#shared/imports/entries'
import { keyspace, planKey } from '../../../data/keyspace'
import type { ReplicaState } from '../../../data/replica'
import { firstNames } from '../../settings'
import { termsOf } from '../venue/terms'
import { listedPriceType, newPriceType } from './price-types'

/* A file lists a performance's prices by zone or area name; the venue stores them by ticket type. */

type EventToPrice = ImportEntry<'events'>

/** Undefined unless all of the event's ticket types have the same first price. */
export function singlePrice({ inventories }: ReplicaState, { eventId }: Event): number | undefined {
  const prices = new Set(
    [...(inventories.get(eventId)?.ticketTypes.values() ?? [])].map(
      ({ value }) => value.prices[0]?.priceMinor,
    ),
  )
  return prices.size === 1 ? [...prices][0] : undefined
}

/** The prices for each zone and standing area, with its name. Undefined unless each has exactly one ticket type. */
function pricesByPart(state: ReplicaState, event: Event) {
  const inventory = state.inventories.get(event.eventId)
  const zones = (event.plan && state.plans.get(planKey(event.plan))?.value.zones) ?? []
  const all = [...(inventory?.ticketTypes.values() ?? [])].flatMap(({ value: { sells, prices } }) =>
    (sells.by === 'area'
      ? [inventory?.areas.get(sells.areaId)?.area?.value.name]
      : sells.zones.map(zoneId => zones.find(zone => zone.zoneId === zoneId)?.name)
    ).map((name = '') => ({ name, prices })),
  )
  const isPlain =
    all.length <= partPricesAtMost &&
    new Set(all.map(price => price.name).filter(Boolean)).size === all.length
  return isPlain ? all : undefined
}

/** The first price of each zone and standing area. Undefined if they are all the same. */
export function partPrices(state: ReplicaState, event: Event): EventToPrice['partPrices'] {
  const all = pricesByPart(state, event)?.map(({ name, prices }) => ({
    name,
    priceMinor: prices[0]?.priceMinor ?? 0,
  }))
  return new Set(all?.map(price => price.priceMinor)).size > 1 ? all : undefined
}

/** A plan's zones that have seats, each with the names of the sections that contain those seats. */
export function zonesOf(state: ReplicaState, plan: Pick<PlanVersion, 'sections' | 'zones'>) {
  const { venueId } = termsOf(state, {})
  const painted = plan.sections.map(({ sectionId, name }) => {
    const { rows = [] } = state.sections.get(keyspace.section.key(venueId, sectionId))?.value ?? {}
    return { name, zoneIds: new Set(rows.flatMap(row => row.seats.map(seat => seat.zone))) }
  })
  return plan.zones
    .map(({ zoneId, name }) => ({
      zoneId,
      name,
      sections: painted.flatMap(part => (part.zoneIds.has(zoneId) ? part.name : [])),
    }))
    .filter(({ sections }) => sections.length > 0)
}

/** The additional single-person prices: first those shared by all ticket types, then those specific to a zone. */
export function otherPrices(state: ReplicaState, event: Event): EventToPrice['otherPrices'] {
  const furtherOf = ({ prices }: Pick<NewTicketType, 'prices'>) => prices.slice(1).filter(isForOne)
  const all = [...(state.inventories.get(event.eventId)?.ticketTypes.values() ?? [])].map(({ value }) =>
    furtherOf(value),
  )
  const isEverywhere = (one: NewTicketType['prices'][number]) =>
    all.every(prices =>
      prices.some(price => price.priceType === one.priceType && price.priceMinor === one.priceMinor),
    )
  const others = [
    ...(all[0] ?? []).filter(isEverywhere).map(({ name, priceMinor }) => ({ name, priceMinor })),
    ...(pricesByPart(state, event) ?? []).flatMap(part =>
      furtherOf(part).flatMap(one =>
        isEverywhere(one) ? [] : { name: one.name, priceMinor: one.priceMinor, part: part.name },
      ),
    ),
  ]
  return others.length > 0 ? others.slice(0, otherPricesAtMost) : undefined
}

/** If there are prices, each zone and each standing area gets a ticket type. */
export function placesOf(
  state: ReplicaState,
  { plan, capacity, priceMinor, partPrices: parts = [], otherPrices: others = [] }: EventToPrice,
) {
  const version = plan && state.plans.get(planKey(plan))?.value
  const floor = { kind: 'general-admission', areaId: floorId, name: firstNames(state).area } as const
  const areas = !plan && capacity ? [{ ...floor, capacity } satisfies NewArea] : []
  const { priceType, priceName } = termsOf(state, {})
  const priceFor = ({ name }: { name: string }) =>
    parts.find(part => part.name === name)?.priceMinor ?? priceMinor
  const sold: Pick<NewTicketType, 'name' | 'sells'>[] = [
    ...(version ? zonesOf(state, version) : []).map(({ zoneId, name }) => ({
      name,
      sells: { by: 'zones' as const, zones: [zoneId] },
    })),
    ...[...(version?.standing ?? []), ...areas].map(({ areaId, name }) => ({
      name,
      sells: { by: 'area' as const, areaId },
    })),
  ]
  if (sold.some(ticketType => priceFor(ticketType) === undefined)) return { areas, ticketTypes: [] }
  function furtherIn(part: string) {
    const there = others.filter(other => (other.part ?? part) === part)
    const further: NewTicketType['prices'] = []
    const isFree = (candidate: { priceType: string }) =>
      [{ priceType }, ...further].every(had => had.priceType !== candidate.priceType)
    for (const other of there) {
      // Two columns, such as `OAP` and `Concession`, may map to the same price type. The column with the matching name
      // wins.
      const listed = listedPriceType(state, other.name)
      const isOthers = there.some(
        candidate => candidate !== other && newPriceType(candidate.name).priceType === listed?.priceType,
      )
      const named = [(!isOthers && listed) || [], newPriceType(other.name)].flat().find(isFree)
      if (named) further.push({ priceMinor: other.priceMinor, ...named })
    }
    return further
  }
  return {
    areas,
    ticketTypes: sold.map((ticketType, n) => ({
      ...ticketType,
      type: `ticket-${n + 1}`,
      note: '',
      prices: [
        { priceType, name: priceName, priceMinor: priceFor(ticketType) ?? 0 },
        ...furtherIn(ticketType.name),
      ],
      perOrder: null,
    })),
  }
}
