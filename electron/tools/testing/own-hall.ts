import type { Event, PlanVersionId, Price, TicketType } from '#shared/events/event'
import type { HallPlan } from '#shared/halls/plan'
import type { Connection } from '../../cluster/etcd/model'
import { packed, put } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { planOf } from '../../data/replica'
import { seatedArea } from '../../services/events/seated-area'
import { publishPlan } from './halls'
import type { TestTerminal } from './terminal'

/** The performance that `sellOwnHall` puts on sale. Its seats have the ticket type `seats`. */
export const ownEventId = 'gala'

const adult: Price = { priceType: 'adult', name: 'Adult', priceMinor: 20_00 }

/** Lets a venue store conditional prices, and wheelchair spaces that replace seats. Call this before starting a till. */
export async function allowOwnHalls(keys: Connection): Promise<void> {
  const { level } = keyspace.config
  await keys.txn({
    compare: [],
    success: [put(level.key(), level.encode({ level: formatVersions.ownHalls }))],
  })
}

/**
 * Publishes `plan` and puts a performance on sale with it. A second call moves that performance. Each standing area has a
 * ticket type with the area's id. Every ticket type has an adult price of 20.00, plus `prices`.
 */
export async function sellOwnHall(
  till: TestTerminal,
  plan: HallPlan,
  prices: Price[] = [],
): Promise<PlanVersionId> {
  const version = await publishPlan(till.halls, plan)
  await till.caughtUp()
  const { state } = till.replica
  const [eventId, venueId] = [ownEventId, [...state.venues.keys()][0] ?? '']
  const seated = (planOf(state, { plan: version })?.sections ?? []).flatMap(({ sectionId }) => {
    const section = state.sections.get(keyspace.section.key(venueId, sectionId))
    return section ? [seatedArea(eventId, section.value)] : []
  })
  const standing = plan.standing.map(({ areaId, name, capacity }) => {
    return { kind: 'general-admission' as const, eventId, areaId, name, capacity }
  })
  const offers: [string, TicketType['sells']][] = standing.map(({ areaId }) => [
    areaId,
    { by: 'area', areaId },
  ])
  if (seated.length > 0)
    offers.unshift(['seats', { by: 'zones', zones: plan.zones.map(zone => zone.zoneId) }])
  const event: Event = {
    eventId,
    name: 'A Gala',
    slug: 'a-gala',
    description: '',
    location: 'Main hall',
    type: 'Concert',
    start: new Date(Date.now() + 7 * 86_400_000).toISOString(),
    venueId,
    status: 'on-sale',
    currency: 'EUR',
    plan: version,
  }
  const { area, ticketType } = keyspace
  const success = [
    put(keyspace.event.key(eventId), keyspace.event.encode(event)),
    ...[...seated, ...standing].map(entry => put(area.key(eventId, entry.areaId), area.encode(entry))),
    ...offers.map(([type, sells], rank) => {
      const own = { eventId, type, name: type, rank, sells, prices: [adult, ...prices], limits: {} }
      return put(ticketType.key(eventId, type), ticketType.encode({ ...own, state: 'on-sale' }))
    }),
  ]
  await till.connection.txn(packed({ compare: [], success }))
  await till.caughtUp()
  return version
}
