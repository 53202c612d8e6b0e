import { Refusal } from '#shared/contract/refusals'
import type { Area, Event, PlanVersionId, TicketType } from '#shared/events/event'
import type { NewArea } from '#shared/events/make-events'
import type { Section } from '#shared/halls/venue'
import type { Compare, Connection } from '../../cluster/etcd/model'
import { present, unchanged } from '../../cluster/etcd/txn'
import { keyspace, planKey } from '../../data/keyspace'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { seatedArea } from './seated-area'

/** An area as it is stored. A seated area comes with its section. */
export interface MadeArea {
  area: Area
  section?: Section
  /** Set for a section that belongs to no plan, and so can change. */
  unchangedSection?: Compare
}

/**
 * A new event's areas: those in its plan, plus the `wanted` areas. A wanted area replaces a plan area with the same id.
 * @throws Refusal `NOT_FOUND`; `EDITED_MEANWHILE` if the plan's version is not published
 */
export async function newAreas(
  options: Uses<'connection' | 'replica'>,
  event: Event,
  wanted: readonly NewArea[],
): Promise<{ areas: MadeArea[]; compare: Compare[] }> {
  const own = await Promise.all(wanted.map(area => areaOf(options.connection, event, area)))
  const { areas = [], compare = [] } = event.plan ? await planAreas(options, event, event.plan) : {}
  return {
    areas: [...new Map([...areas, ...own].map(made => [made.area.areaId, made])).values()],
    compare: [...compare, ...own.flatMap(made => made.unchangedSection ?? [])],
  }
}

/** A published section is immutable, so it needs no comparison and can be read from the replica. */
async function planAreas(
  { connection, replica }: Uses<'connection' | 'replica'>,
  { eventId, venueId }: Event,
  id: PlanVersionId,
): Promise<{ areas: MadeArea[]; compare: Compare[] }> {
  const hall = found(await connection.get(keyspace.hall.key(id.hallId)), 'hall', id.hallId)
  const kv = found(await connection.get(planKey(id)), 'plan', id.layoutId)
  const { state, sections, standing } = keyspace.plan.read(kv)
  if (state !== 'published') throw new Refusal('EDITED_MEANWHILE', { what: keyspace.hall.read(hall).name })
  await replica.reached(kv.modRevision)
  const seated = sections.map(({ sectionId, name }): MadeArea => {
    const stored = replica.state.sections.get(keyspace.section.key(venueId, sectionId))
    const section = found(stored, 'section', name).value
    return { area: seatedArea(eventId, section), section }
  })
  const unseated = standing.map(
    ({ areaId, name, capacity }): MadeArea => ({
      area: { kind: 'general-admission', eventId, areaId, name, capacity },
    }),
  )
  return { areas: [...seated, ...unseated], compare: [present(hall.key), unchanged(kv.key, kv.modRevision)] }
}

/** @throws Refusal `NOT_FOUND` if the venue has no such section, or if the section can only be used as part of its plan */
export async function areaOf(
  connection: Connection,
  { eventId, venueId }: Event,
  wanted: NewArea,
): Promise<MadeArea> {
  if (wanted.kind === 'general-admission') return { area: { ...wanted, eventId } }
  const { sectionId } = wanted
  const kv = found(await connection.get(keyspace.section.key(venueId, sectionId)), 'section', sectionId)
  const section = keyspace.section.read(kv)
  if (section.areaId !== undefined) throw new Refusal('NOT_FOUND', { what: 'section', id: sectionId })
  return { area: seatedArea(eventId, section), section, unchangedSection: unchanged(kv.key, kv.modRevision) }
}

/** @throws Refusal `NOT_FOUND` if a ticket type sells places that are in none of these areas */
export function requireSells(types: readonly TicketType[], areas: readonly MadeArea[]): void {
  const painted = new Set(
    areas.flatMap(({ section }) => section?.rows.flatMap(row => row.seats.map(seat => seat.zone)) ?? []),
  )
  const standing = new Set(areas.flatMap(({ area }) => (area.kind === 'seated' ? [] : area.areaId)))
  for (const { sells } of types) {
    if (sells.by === 'area' && !standing.has(sells.areaId))
      throw new Refusal('NOT_FOUND', { what: 'standing area', id: sells.areaId })
    const missing = sells.by === 'zones' ? sells.zones.find(zone => !painted.has(zone)) : undefined
    if (missing !== undefined) throw new Refusal('NOT_FOUND', { what: 'zone', id: missing })
  }
}
