import type { Input } from '#shared/contract/service'
import { type Event, isNeverSold, isNeverSoldOnline } from '#shared/events/event'
import { detailsOf, withDetails } from '#shared/events/event-details'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { venueOf } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { editRecord, found } from '../../terminal/edit-record'
import { eventEdit, isToSet, readTypes, requireNotCancelled } from './edits'
import { type MakingOptions, requireFuture, shown, withRescheduling } from './making'
import { closingWith, movingWith } from './moving-times'
import { detailsChange } from './words'

/**
 * Gives an event a new start time, and records the user as having approved refunds. The event's door time, end time,
 * sales deadlines and pass days move with the start.
 * @throws Refusal `IN_THE_PAST`, `EDITED_MEANWHILE`, `NOT_ON_SALE` once cancelled
 */
export function postponeEvent(
  options: MakingOptions,
  by: Actor,
  { eventId, seenStart, start, reason }: Input<'cancelling', 'postpone'>,
): Promise<Event> {
  const { connection, replica, clock } = options
  return editRecord(options, eventEdit(by, eventId), async stored => {
    const event = found(stored, 'event', eventId)
    const { name } = event
    requireNotCancelled(event)
    const starts = { now: Date.parse(event.start), seen: Date.parse(seenStart), wanted: Date.parse(start) }
    if (!isToSet(name, starts)) return { value: event }
    requireFuture(start, clock)
    const timeZone = venueOf(replica.state)?.timeZone
    const { time, day } = movingWith(event.start, start, timeZone)
    const { end, doors, salesUntil, onlineUntil, ...details } = detailsOf(event)
    const next = {
      ...details,
      start,
      end: end && time(end),
      doors: doors && time(doors),
      salesUntil: salesUntil && time(salesUntil),
      onlineUntil: onlineUntil && time(onlineUntil),
    }
    // If the event would now take place before its sales open, move the opening of sales too.
    if (next.salesFrom && isNeverSold(withDetails(event, next))) next.salesFrom = time(next.salesFrom)
    if (next.onlineFrom && isNeverSoldOnline(withDetails(event, next)))
      next.onlineFrom = time(next.onlineFrom)
    const edited = detailsChange(event, next)
    const types = await readTypes(connection, eventId)
    return {
      ...edited,
      value: {
        ...withRescheduling(event, edited.value),
        postponement: { by: by.username, from: event.start, to: start, reason },
      },
      compare: types.unchanged,
      also: types.kvs.map(kv => {
        const type = keyspace.ticketType.edit(kv)
        const moved = { ...closingWith(type, event.start, start, timeZone), validOn: type.validOn?.map(day) }
        return put(kv.key, keyspace.ticketType.encode(moved))
      }),
      onWritten: (revision: number) => shown(replica, revision),
    }
  })
}
