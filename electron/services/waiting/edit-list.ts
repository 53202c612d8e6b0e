import type { AuditAction } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import type { Event } from '#shared/events/event'
import type { Compare, Op } from '../../cluster/etcd/model'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type WaitingListEntry } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { editTries, found } from '../../terminal/edit-record'
import { readTypes, rewritten } from '../events'
import type { WaitingListDependencies } from './parts'

interface ListStep {
  eventId: string
  operationId?: string
}

/**
 * Changes an event's list, exactly once. The transaction compares the ticket types and writes them back. This serialises
 * edits, and makes any hold, sale or offer that was planned before this edit fail.
 * @param plan called again if another till wins the race, by which time the replica has all earlier edits
 */
export async function editList(
  { connection, replica, auditLog }: WaitingListDependencies,
  by: Actor,
  { eventId, operationId }: ListStep,
  plan: (event: Event) => Promise<AuditAction & { compare?: Compare[]; success: Op[] }>,
): Promise<void> {
  for (let tries = 1; ; tries++) {
    const types = await readTypes(connection, eventId)
    await replica.reached(Math.max(0, ...types.kvs.map(kv => kv.modRevision)))
    if (operationId && (await auditLog.wasAdministered(operationId))) return
    const event = found(replica.state.inventories.get(eventId)?.event?.value, 'event', eventId)
    const { compare = [], success, ...action } = await plan(event)
    const { succeeded, revision } = await auditLog.administer({
      operationId,
      compare: [...types.unchanged, ...compare],
      success: [...success, ...rewritten(types)],
      entry: { actor: by.username, subject: keyspace.event.key(eventId), ...action },
    })
    if (succeeded) return replica.reached(revision)
    if (tries === editTries) throw new Refusal('EDITED_MEANWHILE', { what: event.name })
  }
}

export type WaitingListStep = ListStep & { username: string }

/** Like `editList`, but for one customer's entry. A change without a `wish` removes the entry. */
export const editEntry = (
  parts: WaitingListDependencies,
  by: Actor,
  step: WaitingListStep,
  change: (
    now: WaitingListEntry | undefined,
    event: Event,
  ) => Promise<AuditAction & { entry?: WaitingListEntry; compare?: Compare[] }>,
) =>
  editList(parts, by, step, async event => {
    const key = keyspace.wish.key(step.username, step.eventId)
    const kv = await parts.connection.get(key)
    const { entry, compare = [], ...action } = await change(kv && keyspace.wish.edit(kv), event)
    return {
      ...action,
      compare: [unchanged(key, kv?.modRevision ?? 0), ...compare],
      success: [entry ? put(key, keyspace.wish.encode(entry)) : remove(key)],
    }
  })
