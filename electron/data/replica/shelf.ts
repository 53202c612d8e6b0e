import { type Event, isListed } from '#shared/events/event'
import { keyspace } from '../keyspace'
import type { ReplicaState } from './state'
import { settingOf } from './venue-settings'

/** The value of `config:shelf`. See docs/internals/cluster.md. */
export type ArchiveBoundary = Pick<
  ReturnType<typeof keyspace.config.shelf.read>,
  'before' | 'except' | 'users'
>

/** The kinds of key that a till reads only when a shelved event is opened. Their keys begin with the event's id. */
export const shelvedKinds = [keyspace.claim, keyspace.lent]

/** An event that is listed at `nowMs` is never shelved, regardless of other tills' clocks. */
export function shelvedBy(
  shelf: ArchiveBoundary | undefined,
  nowMs: number,
): (event: Event | undefined) => boolean {
  if (!shelf) return () => false
  const beforeMs = Math.min(nowMs, Date.parse(shelf.before))
  const except = new Set(shelf.except)
  return event => event !== undefined && !isListed(event, beforeMs) && !except.has(event.eventId)
}

export const shelvedIn = (state: ReplicaState, nowMs: number) => shelvedBy(settingOf(state, 'shelf'), nowMs)

/** The event that a key of one of the `shelvedKinds` belongs to. */
export function eventOfPlace(key: string): string | undefined {
  const start = key.indexOf(':') + 1
  const isPlace = shelvedKinds.some(({ name }) => start === name.length + 1 && key.startsWith(name))
  return isPlace ? key.slice(start, key.indexOf(':', start)) : undefined
}

/** Background jobs only look at the events whose places are loaded, so that their cost does not grow over the years. */
export function loadedEvents({ inventories }: Pick<ReplicaState, 'inventories'>): Event[] {
  const events: Event[] = []
  for (const { event, unloaded } of inventories.values()) if (event && !unloaded) events.push(event.value)
  return events
}
