import type { NewArea, NewTicketType } from '#shared/contract/make-events'
import type { Input } from '#shared/contract/service'
import type { Area, Event, TicketType } from '#shared/domain/event'
import { detailsOf, type EventDetails, withDetails } from '#shared/domain/event-details'
import type { Section } from '#shared/domain/venue'
import { Refusal } from '#shared/errors/refusals'
import { ClusterFailure, type Compare, type Connection } from '../../cluster/model'
import { present, put, removePrefix, unchanged } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import { type Replica, venueOf } from '../../replica'
import type { Actor } from '../book'
import { withChangedFields } from '../changed-fields'
import type { Clock } from '../clock'
import { editRecord } from '../edit-record'
import type { Uses } from '../uses'
import { nothingClaimed, requireNothingClaimed } from './claimed'
import { editEvent, eventEdit } from './edits'

export type NewEvent = Input<'events', 'create'>

export type MakingOptions = Uses<'connection' | 'replica' | 'clock' | 'book'>

/**
 * Makes an event with its areas and ticket types, all or nothing. Asked for again it is the same step.
 * @throws Refusal `IN_THE_PAST`, `NOT_FOUND` (no venue, a section or an area that is not there), `EDITED_MEANWHILE`
 */
export async function createEvent(options: MakingOptions, by: Actor, step: NewEvent): Promise<Event> {
  const { eventId, slug, status, details, operationId } = step
  const { connection, replica, clock } = options
  const venueId = venueOf(replica.state)?.venueId
  if (venueId === undefined) throw new Refusal('NOT_FOUND', { what: 'venue', id: 'house' })
  const event: Event = withDetails({ eventId, slug, venueId, status }, details)
  return editRecord(options, { ...eventEdit(by, eventId), operationId }, async taken => {
    requireFuture(details.start, clock)
    const areas = await Promise.all(step.areas.map(area => areaOf(connection, event, area)))
    const types = step.ticketTypes.map((type, rank) => ticketTypeOf(eventId, type, rank))
    for (const type of types) requireSells(type, areas)
    if (taken) throw new Refusal('EDITED_MEANWHILE', { what: details.name })
    return {
      value: event,
      compare: [
        present(keyspace.venue.key(venueId)),
        ...areas.flatMap(({ unchangedSection }) => unchangedSection ?? []),
      ],
      also: [
        ...areas.map(({ area }) => put(keyspace.area.key(eventId, area.areaId), keyspace.area.encode(area))),
        ...types.map(type =>
          put(keyspace.ticketType.key(eventId, type.type), keyspace.ticketType.encode(type)),
        ),
      ],
      action: 'event-created',
      detail: { name: event.name, start: event.start, areas: areas.length, ticketTypes: types.length },
      onWritten: (revision: number) => shown(replica, revision),
    }
  })
}

/**
 * @throws Refusal `IN_THE_PAST`, `STILL_CLAIMED` for another currency, `EDITED_MEANWHILE`, `NOT_ON_SALE` once cancelled
 */
export function editDetails(
  options: MakingOptions,
  by: Actor,
  { eventId, seen, wanted }: Input<'events', 'edit'>,
): Promise<Event> {
  const { connection, clock } = options
  return editEvent(options, by, eventId, async event => {
    const now = detailsOf(event)
    const next = withChangedFields(event.name, { now, seen, wanted })
    if (!next) return { value: event }
    if (event.status === 'cancelled')
      throw new Refusal('NOT_ON_SALE', { name: event.name, reason: 'cancelled' })
    if (next.start !== now.start) requireFuture(next.start, clock)
    const isOtherCurrency = next.currency !== now.currency
    if (isOtherCurrency) await requireNothingClaimed(connection, { name: event.name, eventId })
    const fields = Object.keys(next) as (keyof EventDetails)[]
    const changed = fields.filter(field => next[field] !== now[field])
    return {
      value: withDetails(event, next),
      action: 'event-edited',
      detail: Object.fromEntries(changed.map(field => [field, { from: now[field], to: next[field] }])),
      compare: isOtherCurrency ? [nothingClaimed(eventId)] : [],
    }
  })
}

/**
 * Removes an event without claims. A concurrent hold fails, because its ticket type is gone. Does nothing if the event
 * is already removed.
 * @throws Refusal `STILL_CLAIMED`, `EDITED_MEANWHILE`
 */
export async function removeEvent(options: MakingOptions, by: Actor, eventId: string): Promise<void> {
  await editRecord(options, eventEdit(by, eventId), async event => {
    if (!event) return { value: undefined }
    const { name } = event
    await requireNothingClaimed(options.connection, { name, eventId })
    return {
      value: undefined,
      compare: [nothingClaimed(eventId)],
      also: [removePrefix(keyspace.area.prefix(eventId)), removePrefix(keyspace.ticketType.prefix(eventId))],
      action: 'event-removed',
      detail: { name },
      onWritten: (revision: number) => shown(options.replica, revision),
    }
  })
}

/** Waits for the replica, since the page shows the result next. A late replica does not make the step fail. */
async function shown(replica: Replica, revision: number): Promise<void> {
  try {
    await replica.reached(revision)
  } catch (error) {
    if (!(error instanceof ClusterFailure)) throw error
  }
}

/** An area as it is stored. A seated area comes with its section and the compare that the section is unchanged. */
export interface MadeArea {
  area: Area
  section?: Section
  unchangedSection?: Compare
}

/** @throws Refusal `NOT_FOUND` for a section that the venue does not have */
export async function areaOf(
  connection: Connection,
  { eventId, venueId }: { eventId: string; venueId: string },
  wanted: NewArea,
): Promise<MadeArea> {
  if (wanted.kind === 'general-admission') return { area: { ...wanted, eventId } }
  const { sectionId } = wanted
  const key = keyspace.section.key(venueId, sectionId)
  const kv = await connection.get(key)
  if (!kv) throw new Refusal('NOT_FOUND', { what: 'section', id: sectionId })
  const section = keyspace.section.read(kv)
  const capacity = section.rows.reduce((sum, row) => sum + row.seats.length, 0)
  const { name, version: sectionVersion } = section
  return {
    area: { kind: 'seated', eventId, areaId: sectionId, name, venueId, sectionId, sectionVersion, capacity },
    section,
    unchangedSection: unchanged(key, kv.modRevision),
  }
}

export function ticketTypeOf(eventId: string, wanted: NewTicketType, rank: number): TicketType {
  const { note, perOrder, ...rest } = wanted
  const limits = perOrder === null ? {} : { perOrder }
  return { eventId, ...rest, ...(note && { note }), limits, rank, state: 'on-sale' }
}

/** @throws Refusal `NOT_FOUND` when a ticket type sells places that none of these areas has */
export function requireSells({ sells }: TicketType, areas: readonly MadeArea[]): void {
  if (sells.by === 'area') {
    const { areaId } = sells
    if (!areas.some(({ area }) => area.kind === 'general-admission' && area.areaId === areaId))
      throw new Refusal('NOT_FOUND', { what: 'standing area', id: areaId })
    return
  }
  const painted = new Set(
    areas.flatMap(({ section }) => section?.rows.flatMap(row => row.seats.map(seat => seat.zone)) ?? []),
  )
  const missing = sells.zones.find(zone => !painted.has(zone))
  if (missing !== undefined) throw new Refusal('NOT_FOUND', { what: 'zone', id: missing })
}

function requireFuture(start: string, clock: Clock): void {
  if (Date.parse(start) <= clock.now()) throw new Refusal('IN_THE_PAST', {})
}
