import { Refusal } from '#shared/contract/refusals'
import { type Event, type TicketType, ticketTypesAtMost } from '#shared/events/event'
import { coded } from '#shared/languages/coded'
import type { Compare, Connection, KeyValue, Op } from '../../cluster/etcd/model'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { type EditOptions, editRecord, found, type RecordChange } from '../../terminal/edit-record'

/** An event's ticket types, with comparisons that fail if the types have changed since they were read. */
export interface ReadTypes {
  kvs: KeyValue[]
  unchanged: readonly Compare[]
}

/**
 * Reads an event's ticket types so that an edit can rewrite them. Every hold checks the revisions of its ticket types, so
 * rewriting them stops concurrent holds. Edits to the event or to an area's size rely on this.
 *
 * A transaction allows only 128 comparisons, so a single range comparison checks that no type was added or edited. It
 * cannot detect a removed type, which would then be written back. A removal therefore also writes the event, whose
 * revision is checked too.
 * @throws Refusal `LIMIT_EXCEEDED` if there are more types than one transaction can write
 */
export async function readTypes(connection: Connection, eventId: string): Promise<ReadTypes> {
  const eventKey = keyspace.event.key(eventId)
  const event = await connection.get(eventKey)
  const prefix = keyspace.ticketType.prefix(eventId)
  const rangeEnd = prefixEnd(prefix)
  const { kvs, revision } = await connection.range(prefix, rangeEnd)
  if (kvs.length > ticketTypesAtMost)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.ticketTypesInEvent(), limit: ticketTypesAtMost })
  const sameTypes: Compare = { key: prefix, rangeEnd, target: 'mod', is: '<', revision: revision + 1 }
  return { kvs, unchanged: [unchanged(eventKey, event?.modRevision ?? 0), sameTypes] }
}

/** Writes the ticket types back with the same values. Their new revisions force any concurrent hold to retry. */
export const rewritten = ({ kvs }: ReadTypes): Op[] => kvs.map(kv => put(kv.key, kv.value))

/**
 * Whether a value still has to be set. False if it already equals `wanted`, after a retry or someone else's edit.
 * @throws Refusal `EDITED_MEANWHILE` if the value is no longer the one that the user has `seen`
 */
export function isToSet<T>(what: string, { now, seen, wanted }: { now: T; seen: T; wanted: T }): boolean {
  if (now === wanted) return false
  if (now !== seen) throw new Refusal('EDITED_MEANWHILE', { what })
  return true
}

/** @throws Refusal `NOT_ON_SALE` */
export function requireNotCancelled({ name, start, status }: Event): void {
  if (status === 'cancelled') throw new Refusal('NOT_ON_SALE', { name, start, reason: 'cancelled' })
}

/** Edits a ticket type. @throws Refusal `NOT_FOUND`, and any thrown by `editRecord` */
export function editType(
  options: EditOptions,
  by: Actor,
  { eventId, type }: { eventId: string; type: string },
  change: (value: TicketType) => RecordChange<TicketType> | Promise<RecordChange<TicketType>>,
): Promise<TicketType> {
  const edit = {
    kind: keyspace.ticketType,
    key: keyspace.ticketType.key(eventId, type),
    by,
    what: coded.thing.performance(),
  }
  return editRecord(options, edit, value => change(found(value, 'ticket type', type)))
}

type EventChange = RecordChange<Event> & { retype?: (type: TicketType) => TicketType }

/**
 * Edits an event and rewrites its ticket types, so that no hold misses the edit. Cancelling the event closes the types,
 * and other changes can modify them through `retype`.
 * @throws Refusal `NOT_FOUND`, and any thrown by `editRecord`
 */
export function editEvent(
  options: EditOptions,
  by: Actor,
  eventId: string,
  change: (value: Event) => EventChange | Promise<EventChange>,
): Promise<Event> {
  return editRecord(options, eventEdit(by, eventId), async event => {
    const { retype: asked, ...changed } = await change(found(event, 'event', eventId))
    if (changed.action === undefined) return changed
    const types = await readTypes(options.connection, eventId)
    const retype = changed.value.status === 'cancelled' ? closed : asked
    const { edit, encode } = keyspace.ticketType
    const writes = retype ? types.kvs.map(kv => put(kv.key, encode(retype(edit(kv))))) : rewritten(types)
    const also = [...writes, ...(changed.also ?? [])]
    return { ...changed, compare: [...types.unchanged, ...(changed.compare ?? [])], also }
  })
}

/** An event's own record, for `editRecord`. */
export const eventEdit = (by: Actor, eventId: string) => ({
  kind: keyspace.event,
  key: keyspace.event.key(eventId),
  by,
  what: coded.thing.performance(),
})

const closed = (type: TicketType): TicketType => ({ ...type, state: 'closed' })
