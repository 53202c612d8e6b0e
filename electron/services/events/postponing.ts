import { instantAt, localAt } from '#shared/base/local-time'
import { Refusal } from '#shared/contract/refusals'
import type { Event } from '#shared/events/event'
import { detailsOf } from '#shared/events/event-details'
import { put } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import { venueOf } from '../../replica'
import type { Actor } from '../../terminal/book'
import { editRecord, found } from '../../terminal/edit-record'
import { eventEdit, isToSet, readTypes } from './edits'
import { type MakingOptions, requireFuture, shown, withRescheduling } from './making'
import { detailsChange } from './words'

const dayMs = 86_400_000

/** Moves instants as far on the house's clock as a start moves: `time` to the minute, `day` by whole days. */
export function movingWith(from: string, to: string, timeZone = 'UTC') {
  const onClock = (at: string) => Date.parse(`${localAt(Date.parse(at), timeZone)}Z`)
  const midnight = (at: string) => onClock(at) - (onClock(at) % dayMs)
  const later = (byMs: number) => (at: string) => {
    const local = new Date(onClock(at) + byMs).toISOString().slice(0, 16)
    return new Date(instantAt(local, timeZone) ?? at).toISOString()
  }
  return { time: later(onClock(to) - onClock(from)), day: later(midnight(to) - midnight(from)) }
}

/**
 * Gives an event a new start, and notes who has thereby approved refunds. Its doors, its end, the ends of its sales and
 * the days of its passes move along.
 * @throws Refusal `IN_THE_PAST`, `EDITED_MEANWHILE`, `NOT_ON_SALE` once cancelled
 */
export function postponeEvent(
  options: MakingOptions,
  by: Actor,
  { eventId, seenStart, start }: { eventId: string; seenStart: string; start: string },
): Promise<Event> {
  const { connection, replica, clock } = options
  return editRecord(options, eventEdit(by, eventId), async stored => {
    const event = found(stored, 'event', eventId)
    const { name } = event
    if (event.status === 'cancelled') throw new Refusal('NOT_ON_SALE', { name, reason: 'cancelled' })
    const starts = { now: Date.parse(event.start), seen: Date.parse(seenStart), wanted: Date.parse(start) }
    if (!isToSet(name, starts)) return { value: event }
    requireFuture(start, clock)
    const { time, day } = movingWith(event.start, start, venueOf(replica.state)?.timeZone)
    const { end, doors, salesUntil, ...details } = detailsOf(event)
    const edited = detailsChange(event, {
      ...details,
      start,
      end: end && time(end),
      doors: doors && time(doors),
      salesUntil: salesUntil && time(salesUntil),
    })
    const types = await readTypes(connection, eventId)
    return {
      ...edited,
      value: {
        ...withRescheduling(event, edited.value),
        postponement: { by: by.username, from: event.start, to: start },
      },
      compare: types.unchanged,
      also: types.kvs.map(kv => {
        const type = keyspace.ticketType.edit(kv)
        // An early bird's price that has ended does not come back.
        const moves =
          type.salesUntil && Date.parse(type.salesUntil) > starts.now - dayMs ? type.salesUntil : undefined
        const moved = { ...type, validOn: type.validOn?.map(day), ...(moves && { salesUntil: time(moves) }) }
        return put(kv.key, keyspace.ticketType.encode(moved))
      }),
      onWritten: (revision: number) => shown(replica, revision),
    }
  })
}
