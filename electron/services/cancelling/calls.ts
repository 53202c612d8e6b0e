import type { Input } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { editRecord } from '../../terminal/edit-record'
import { type CancellationDependencies, readEvent } from './parts'

/* The check marks on the telephone list. Each applies only to the change that the customer was told about. */

const newsOf = ({ cancellation, start }: Event) => (cancellation ? 'cancelled' : start)

export async function markRung(
  parts: CancellationDependencies,
  by: Actor,
  { eventId, partyIds, isRung }: Input<'cancelling', 'markRung'>,
): Promise<void> {
  const event = await readEvent(parts, eventId)
  const deed = { eventId, news: newsOf(event), at: instantOf(parts.clock), by: by.username }
  const kind = keyspace.rung
  for (const partyId of partyIds)
    await editRecord(parts, { kind, key: kind.key(eventId, partyId), by, what: event.name }, () => ({
      value: isRung ? { ...deed, partyId } : undefined,
      unrecorded: true,
    }))
}

export async function rungAt({ connection }: CancellationDependencies, event: Event): Promise<string[]> {
  return (await allUnder(connection, keyspace.rung.prefix(event.eventId))).flatMap(({ value }) => {
    const call = keyspace.rung.decode(value)
    return call.ok && call.value.news === newsOf(event) ? call.value.partyId : []
  })
}
