import { salesEndMs } from '#shared/events/event'
import type { KeyValue } from '../../cluster/etcd/model'
import { readEach } from '../../cluster/etcd/read-keys'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type StoredSubscription } from '../../data/keyspace'
import type { Touched } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { freshForMs } from './cause'
import { type Deliver, forAll } from './deliver'
import { hasPlacesForAll, placesLeft } from './subscriptions'

interface EventSubscriber {
  username: string
  value: StoredSubscription
  modRevision: number
  /** No further check is needed until the key changes. */
  isDone: boolean
  /** The number of places left when this till first checked the subscription. */
  leftAtFirst?: number
}

/**
 * The notification that a subscriber should receive at this availability, and the resulting change to their subscription.
 *
 * A limit starts unarmed if it had already been reached when it was set, or if it came from an import or an earlier
 * release. It applies once a till has seen availability above the limit. The next sale stores the armed state, so that
 * any till can send the notification when the limit is reached.
 */
function nextFor(
  { limit, active, isArmed, waitsForPlaces }: StoredSubscription,
  { left, leftAtFirst, areBack }: { left: number; leftAtFirst: number; areBack: boolean },
): { tells?: 'few-left' | 'places-back'; change: Partial<StoredSubscription> } | undefined {
  if (waitsForPlaces)
    return areBack
      ? { tells: 'places-back', change: { waitsForPlaces: false, isArmed: left > limit } }
      : undefined
  if (!active) return undefined
  if (left > limit) return isArmed || left === leftAtFirst ? undefined : { change: { isArmed: true } }
  if (!isArmed && leftAtFirst <= limit) return undefined
  return { tells: 'few-left', change: { isArmed: true, active: false, waitsForPlaces: left === 0 } }
}

export type Subscribers = ReturnType<typeof followSubscribers>

/** Notifies an event's subscribers when availability falls to their limit or places become available again. */
export function followSubscribers({ connection, replica }: Uses<'connection' | 'replica'>, deliver: Deliver) {
  const byEvent = new Map<string, Map<string, EventSubscriber>>()
  const changedKeys = new Set<string>()
  const changedEvents = new Set<string>()
  let hasAll = false

  const take = (key: string, kv: KeyValue | undefined) => {
    const [username = '', eventId = ''] = keyspace.notification.parts(key) ?? []
    const subscribers = byEvent.get(eventId) ?? new Map<string, EventSubscriber>()
    const decoded = kv && keyspace.notification.decode(kv.value)
    if (kv && decoded?.ok) {
      const { value, readOnly } = decoded
      subscribers.set(username, {
        username,
        value,
        modRevision: kv.modRevision,
        isDone: readOnly || !(value.active || value.waitsForPlaces),
      })
    } else subscribers.delete(username)
    if (subscribers.size > 0) byEvent.set(eventId, subscribers)
    else byEvent.delete(eventId)
    changedEvents.add(eventId)
  }

  const catchUp = async () => {
    if (!hasAll)
      for await (const { kvs } of connection.pages(keyspace.notification.prefix()))
        for (const kv of kvs) take(kv.key, kv)
    hasAll = true
    const keys = [...changedKeys]
    changedKeys.clear()
    for await (const [key, kv] of readEach(connection, keys)) take(key, kv)
  }

  const lookAt = async (eventId: string, nowMs: number): Promise<boolean> => {
    const event = replica.state.inventories.get(eventId)?.event?.value
    if (event?.status !== 'on-sale' || salesEndMs(event) <= nowMs) return true
    const left = placesLeft(replica.state, eventId)
    const areBack = hasPlacesForAll(replica.state, eventId)
    const waiting = [...(byEvent.get(eventId)?.values() ?? [])].filter(({ isDone }) => !isDone)
    return forAll(waiting, async subscriber => {
      const { username, value, modRevision } = subscriber
      subscriber.leftAtFirst ??= left
      const next = nextFor(value, { left, leftAtFirst: subscriber.leftAtFirst, areBack })
      if (!next) return true
      const key = keyspace.notification.key(username, eventId)
      const compare = [unchanged(key, modRevision)]
      const also = [put(key, keyspace.notification.encode({ ...value, ...next.change }))]
      const cause = next.tells && {
        id: `${next.tells}.${eventId}.${modRevision}`,
        news: { is: next.tells, eventId, name: event.name, start: event.start, left, limit: value.limit },
        lapsesMs: Math.min(salesEndMs(event), nowMs + freshForMs),
      }
      subscriber.isDone = cause
        ? await deliver({ username, causes: [cause], compare, also })
        : (await connection.txn({ compare, success: also })).succeeded
      return subscriber.isDone
    })
  }

  return {
    of: (eventId: string): Iterable<string> => byEvent.get(eventId)?.keys() ?? [],
    /** @returns whether anything needs checking */
    note({ subscriptions, events }: Touched): boolean {
      for (const key of subscriptions) changedKeys.add(key)
      for (const eventId of events) if (byEvent.has(eventId)) changedEvents.add(eventId)
      return changedKeys.size + changedEvents.size > 0
    },
    async look(nowMs: number): Promise<void> {
      await catchUp()
      for (const eventId of [...changedEvents]) {
        changedEvents.delete(eventId)
        if (!(await lookAt(eventId, nowMs))) changedEvents.add(eventId)
      }
    },
  }
}
