import type { Area, Event, PlanVersionId } from '#shared/events/event'
import type { PlanVersion } from '#shared/halls/halls'
import type { Section } from '#shared/halls/venue'
import { type EventSeating, type Slot, seatingOf, slotKey } from '#shared/moves/seating'
import { allUnder } from '../../cluster/etcd/all-under'
import type { KeyValue } from '../../cluster/etcd/model'
import { type Claim, keyspace, planKey } from '../../data/keyspace'
import { planOf, type ReplicaState, sectionOf, venueOf } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { type OrderRecord, readOrders } from '../orders'

export type MoveReadDependencies = Uses<'connection' | 'replica'>

/** A claimed place. `claim` is undefined if it is unreadable. */
export interface Claimed extends Slot {
  kv: KeyValue
  claim: Claim | undefined
}

/** The areas of a performance on one plan. */
export interface Arrangement {
  plan: PlanVersion | undefined
  areas: ReadonlyMap<string, Area>
  seating: EventSeating
}

/** A snapshot of a performance at `revision`. */
export interface PerformanceToMove extends Arrangement {
  revision: number
  kv: KeyValue
  event: Event
  ticketTypes: readonly KeyValue[]
  /** Keyed by `slotKey`. */
  claims: ReadonlyMap<string, Claimed>
}

/** The plan version that a performance is moving to. */
export interface MoveTarget {
  kv: KeyValue
  plan: PlanVersion
  sections: readonly Section[]
}

/** @throws Refusal `NOT_FOUND`, `UNREADABLE` */
export async function readPerformance(
  { connection, replica }: MoveReadDependencies,
  eventId: string,
): Promise<PerformanceToMove> {
  const key = keyspace.event.key(eventId)
  const { kvs, revision } = await connection.range(key, `${key}\0`)
  const kv = found(kvs[0], 'event', eventId)
  const event = keyspace.event.read(kv)
  const under = (kind: { prefix(eventId: string): string }) =>
    allUnder(connection, kind.prefix(eventId), { revision })
  const [areaKvs, ticketTypes, claimKvs] = await Promise.all([
    under(keyspace.area),
    under(keyspace.ticketType),
    under(keyspace.claim),
  ])
  // Sections and published plans are immutable, so the replica's copies can be used once it has caught up.
  await replica.reached(Math.max(kv.modRevision, ...areaKvs.map(area => area.modRevision)))
  const areas = areaKvs.map(area => keyspace.area.read(area))
  const claims = new Map(claimKvs.map(claimedAt).map(claimed => [slotKey(claimed), claimed]))
  const arrangement = arrangementOf(replica.state, planOf(replica.state, event), areas)
  return { ...arrangement, revision, kv, event, ticketTypes, claims }
}

export function arrangementOf(
  state: ReplicaState,
  plan: PlanVersion | undefined,
  areas: Area[],
): Arrangement {
  const seated = areas.flatMap(area => {
    if (area.kind !== 'seated') return []
    return [{ ...area, section: found(sectionOf(state, area), 'section', area.sectionId) }]
  })
  return { plan, areas: new Map(areas.map(area => [area.areaId, area])), seating: seatingOf(seated) }
}

/** @throws Refusal `NOT_FOUND`, `UNREADABLE` */
export async function readTarget(
  { connection, replica }: MoveReadDependencies,
  id: PlanVersionId,
): Promise<MoveTarget> {
  const kv = found(await connection.get(planKey(id)), 'plan', id.layoutId)
  const plan = keyspace.plan.read(kv)
  await replica.reached(kv.modRevision)
  const { venueId } = found(venueOf(replica.state), 'venue', 'house')
  const sections = plan.sections.map(
    ({ sectionId }) =>
      found(replica.state.sections.get(keyspace.section.key(venueId, sectionId)), 'section', sectionId).value,
  )
  return { kv, plan, sections }
}

/** The orders that own these claims, as they were at the performance's revision. @throws Refusal `UNREADABLE` */
export async function readOwners(
  { connection }: MoveReadDependencies,
  { revision }: PerformanceToMove,
  claims: Iterable<Claimed>,
): Promise<OrderRecord[]> {
  return readOrders(
    connection,
    [...claims].flatMap(one => ownerOf(one) ?? []),
    { revision },
  )
}

/** The id of the order that owns a place. */
export const ownerOf = ({ claim }: Claimed): string | undefined =>
  claim?.state === 'sale' || claim?.state === 'reservation' ? claim.orderId : undefined

function claimedAt(kv: KeyValue): Claimed {
  const [, areaId = '', slot] = keyspace.claim.parts(kv.key) ?? []
  const decoded = keyspace.claim.decode(kv.value)
  return { areaId, slot: Number(slot), kv, claim: decoded.ok ? decoded.value : undefined }
}
