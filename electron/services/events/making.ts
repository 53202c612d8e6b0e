import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { type Event, isNeverSoldOnline, type TicketType } from '#shared/events/event'
import { detailsOf, withDetails } from '#shared/events/event-details'
import type { NewTicketType } from '#shared/events/make-events'
import { ClusterFailure } from '../../cluster/etcd/model'
import { present, put, removePrefix } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type Replica, venueOf } from '../../data/replica'
import type { Clock } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { withChangedFields } from '../../terminal/changed-fields'
import { editRecord, found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { requireOnlyBlocks } from './claimed'
import { editEvent, eventEdit, requireNotCancelled } from './edits'
import { firstBlocks } from './first-blocks'
import { listedPrices } from './lists/listed-prices'
import { closingWith, movingWith } from './moving-times'
import { newAreas, requireSells } from './new-areas'
import { detailsChange } from './words'

export type NewEvent = Input<'events', 'create'>

export type MakingOptions = Uses<'connection' | 'replica' | 'clock' | 'auditLog'>

/**
 * Atomically creates an event with its areas, ticket types and blocks. Retries are idempotent.
 * @throws Refusal `IN_THE_PAST`, `NOT_FOUND` (missing venue, section or area), `LIMIT_EXCEEDED`,
 * `EDITED_MEANWHILE` (also if the plan's version is no longer published)
 */
export async function createEvent(
  options: MakingOptions,
  by: Actor,
  step: Omit<NewEvent, 'operationId'> & { operationId?: string; productionId?: string },
): Promise<Event> {
  const { eventId, slug, status, details, operationId, plan, productionId } = step
  const { replica, clock } = options
  const { venueId } = found(venueOf(replica.state), 'venue', 'house')
  const event = withDetails(
    { eventId, slug, venueId, status, ...(plan && { plan }), ...(productionId && { productionId }) },
    details,
  )
  return editRecord(options, { ...eventEdit(by, eventId), operationId }, async taken => {
    requireFuture(details.start, clock)
    requireOnlinePeriod(event)
    const { compare, also, detail } = await partsOfNew(options, by, event, step)
    if (taken) throw new Refusal('EDITED_MEANWHILE', { what: details.name })
    return {
      value: event,
      compare,
      also,
      action: 'event-created',
      detail,
      onWritten: (revision: number) => shown(replica, revision),
    }
  })
}

/** The writes for a new event, apart from the event itself. @throws Refusal any thrown by `createEvent` */
export async function partsOfNew(
  options: MakingOptions,
  by: Actor,
  event: Event,
  step: Pick<NewEvent, 'areas' | 'ticketTypes' | 'blocksOf'>,
) {
  const { eventId, venueId } = event
  const { areas, compare } = await newAreas(options, event, step.areas)
  const types = step.ticketTypes.map((type, rank) => ticketTypeOf(eventId, type, rank))
  requireSells(types, areas)
  const priced = await partsOfPrices(options, eventId, step.ticketTypes)
  return {
    compare: [present(keyspace.venue.key(venueId)), ...compare, ...priced.compare],
    also: [
      ...areas.map(({ area }) => put(keyspace.area.key(eventId, area.areaId), keyspace.area.encode(area))),
      ...priced.also,
      ...(await firstBlocks(options, by, { event, areas, blocksOf: step.blocksOf })),
    ],
    detail: { name: event.name, start: event.start, areas: areas.length, ticketTypes: types.length },
  }
}

/** Writes an event's first ticket types, and adds their price types to the venue's list. */
export async function partsOfPrices(
  options: Parameters<typeof listedPrices>[0],
  eventId: string,
  wanted: readonly NewTicketType[],
) {
  const { compare, also } = await listedPrices(
    options,
    wanted.flatMap(type => type.prices),
  )
  const types = wanted.map((type, rank) => ticketTypeOf(eventId, type, rank))
  return {
    compare,
    also: [
      ...also,
      ...types.map(type =>
        put(keyspace.ticketType.key(eventId, type.type), keyspace.ticketType.encode(type)),
      ),
    ],
  }
}

/** Removes all of an event's data except its own key. */
export const partsRemoved = (eventId: string) =>
  [keyspace.area, keyspace.ticketType, keyspace.claim, keyspace.lent].map(kind =>
    removePrefix(kind.prefix(eventId)),
  )

/**
 * @throws Refusal `IN_THE_PAST`, `STILL_CLAIMED` for another currency, `EDITED_MEANWHILE`, `NOT_ON_SALE` once cancelled
 */
export function editDetails(
  options: MakingOptions,
  by: Actor,
  { eventId, seen, wanted }: Input<'events', 'edit'>,
): Promise<Event> {
  const { connection, replica, clock } = options
  return editEvent(options, by, eventId, async event => {
    const now = detailsOf(event)
    const next = withChangedFields(event.name, { now, seen, wanted })
    if (!next) return { value: event }
    requireNotCancelled(event)
    const timeZone = venueOf(replica.state)?.timeZone
    const hasMoved = next.start !== now.start
    if (hasMoved) requireFuture(next.start, clock)
    // Two people may be editing at once. Each of these times was entered relative to the start time that its author saw.
    for (const field of ['doors', 'end', 'salesUntil', 'onlineUntil'] as const) {
      const meantFor =
        next[field] === wanted[field] && (hasMoved || wanted[field] !== now[field]) ? wanted.start : now.start
      if (meantFor !== next.start)
        next[field] &&= movingWith(meantFor, next.start, timeZone).time(next[field])
    }
    const retype = (type: TicketType) => closingWith(type, now.start, next.start, timeZone)
    const edited = detailsChange(event, next)
    if (!isNeverSoldOnline(event)) requireOnlinePeriod(edited.value)
    const change = { ...edited, value: withRescheduling(event, edited.value), ...(hasMoved && { retype }) }
    if (next.currency === now.currency) return change
    return { ...change, compare: [await requireOnlyBlocks(connection, event)] }
  })
}

function requireOnlinePeriod(event: Event): void {
  if (!isNeverSoldOnline(event)) return
  const issue = { path: 'details.onlineUntil', message: 'Online sales must close after they open.' }
  throw new Refusal('BAD_REQUEST', { issues: [issue] })
}

/** Records a change of start time in the event itself, so that customers are notified even if this till crashes now. */
export function withRescheduling({ start: from, status, rescheduled }: Event, next: Event): Event {
  if (status === 'draft' || Date.parse(next.start) === Date.parse(from)) return next
  return { ...next, rescheduled: { from, times: (rescheduled?.times ?? 0) + 1 } }
}

/**
 * Removes an event that has no claims other than blocks. A concurrent hold fails, because its ticket type is gone. Does
 * nothing if the event has already been removed.
 * @throws Refusal `STILL_CLAIMED`, `EVENT_STAYS`, `EDITED_MEANWHILE`
 */
export async function removeEvent(options: MakingOptions, by: Actor, eventId: string): Promise<void> {
  await editRecord(options, eventEdit(by, eventId), async event => {
    if (!event) return { value: undefined }
    const { name } = event
    if (event.cancellation || event.postponement) throw new Refusal('EVENT_STAYS', { name })
    return {
      value: undefined,
      compare: [await requireOnlyBlocks(options.connection, event)],
      also: partsRemoved(eventId),
      action: 'event-removed',
      detail: { name },
      onWritten: (revision: number) => shown(options.replica, revision),
    }
  })
}

/** Waits for the replica, since the page shows the result next. A lagging replica does not make the step fail. */
export async function shown(replica: Replica, revision: number): Promise<void> {
  try {
    await replica.reached(revision)
  } catch (error) {
    if (!(error instanceof ClusterFailure)) throw error
  }
}

export function ticketTypeOf(eventId: string, wanted: NewTicketType, rank: number): TicketType {
  const { note, perOrder, ...rest } = wanted
  const limits = perOrder === null ? {} : { perOrder }
  return { eventId, ...rest, ...(note && { note }), limits, rank, state: 'on-sale' }
}

export function requireFuture(start: string, clock: Clock): void {
  if (Date.parse(start) <= clock.now()) throw new Refusal('IN_THE_PAST', {})
}
