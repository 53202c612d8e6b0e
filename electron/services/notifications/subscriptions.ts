import { Refusal } from '#shared/contract/refusals'
import { type Event, isListed } from '#shared/events/event'
import type { Subscription } from '#shared/notifications/contract'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type StoredSubscription } from '../../data/keyspace'
import { availabilityIn, type ReplicaState } from '../../data/replica'
import { editTries, found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { waitingListAt } from '../selling'
import { linkedRecords, linkedUsernames } from './linked'

const keysAtOnce = 100

interface Whose {
  username: string
  eventId: string
}

/**
 * A person's subscriptions include those of merged duplicates. If both records subscribe to an event, the person's own
 * subscription is shown.
 */
export interface Subscriptions {
  /**
   * Subscribes a person to an event, or changes their limit. Idempotent. If the limit has already been reached, it
   * applies only after availability has risen above it. If the event is sold out, the person is notified when places
   * become available.
   * @throws Refusal `NOT_FOUND` if the person is inactive, or the event is a draft or has ended; `EDITED_MEANWHILE`
   */
  subscribe(request: Whose & { limit?: number | undefined }): Promise<Subscription>
  unsubscribe(whose: Whose): Promise<void>
  unsubscribeAll(username: string): Promise<void>
  /** Subscriptions to events that have not ended, soonest first. */
  subscriptionsOf(username: string): Promise<Subscription[]>
}

/** The number of places that a limit is compared with. Places in baskets count as available, because they are often released. */
export function placesLeft(state: ReplicaState, eventId: string): number {
  const inventory = state.inventories.get(eventId)
  return inventory?.unloaded ? 0 : availabilityIn(inventory, { withBaskets: true }).left
}

/** Whether more places are available than the waiting list needs. */
export function hasPlacesForAll(state: ReplicaState, eventId: string): boolean {
  let left = placesLeft(state, eventId)
  for (const { count, orderId } of waitingListAt(state, eventId)) if (!orderId && count <= left) left -= count
  return left > 0
}

export function createSubscriptions({
  connection,
  replica,
  clock,
}: Uses<'connection' | 'replica' | 'clock'>): Subscriptions {
  const listed = (eventId: string): Event | undefined => {
    const event = replica.state.inventories.get(eventId)?.event?.value
    const nowMs = clock.now()
    return event && event.status !== 'draft' && isListed(event, nowMs) ? event : undefined
  }

  return {
    async subscribe({ username, eventId, limit }) {
      const event = found(listed(eventId), 'event', eventId)
      for (let tries = 0; tries < editTries; tries++) {
        const records = await linkedRecords(connection, username)
        const [person] = records
        if (person?.user.state !== 'active')
          throw new Refusal('NOT_FOUND', { what: 'customer', id: username })
        const keys = records.map(({ user }) => keyspace.notification.key(user.username, eventId))
        const stored = await Promise.all(keys.map(key => connection.get(key)))
        const [kv, ...surplus] = stored.filter(one => one !== undefined)
        const key = kv?.key ?? keyspace.notification.key(person.user.username, eventId)
        const before = kv && shown(event, keyspace.notification.edit(kv))
        const left = placesLeft(replica.state, eventId)
        const isSoldOut = event.status === 'on-sale' && left === 0
        // A limit that has already triggered is re-armed only if places have since become available.
        const waitsAgain = isSoldOut ? !before?.waitsForPlaces : before?.isReached && left > (limit ?? 0)
        if (before && before.limit === limit && !waitsAgain && surplus.length === 0) return before
        const wanted: StoredSubscription = {
          ...(limit === undefined
            ? { limit: 0, active: false, hasNoLimit: true }
            : { limit, active: true, isArmed: left > limit }),
          ...(isSoldOut && { waitsForPlaces: true }),
        }
        const { succeeded } = await connection.txn({
          compare: [unchanged(person.kv.key, person.kv.modRevision), unchanged(key, kv?.modRevision ?? 0)],
          success: [put(key, keyspace.notification.encode(wanted)), ...surplus.map(one => remove(one.key))],
        })
        if (succeeded) return shown(event, wanted)
      }
      throw new Refusal('EDITED_MEANWHILE', { what: event.name })
    },
    async unsubscribe({ username, eventId }) {
      const usernames = await linkedUsernames(connection, username)
      const success = usernames.map(one => remove(keyspace.notification.key(one, eventId)))
      await connection.txn({ compare: [], success })
    },
    async unsubscribeAll(username) {
      for (const one of await linkedUsernames(connection, username))
        for await (const { kvs } of connection.pages(keyspace.notification.prefix(one), {
          pageSize: keysAtOnce,
        }))
          if (kvs.length > 0)
            await connection.txn({ compare: [], success: kvs.map(({ key }) => remove(key)) })
    },
    async subscriptionsOf(username) {
      const all = new Map<string, Subscription>()
      for (const one of await linkedUsernames(connection, username))
        for await (const { kvs } of connection.pages(keyspace.notification.prefix(one)))
          for (const kv of kvs) {
            const event = listed(keyspace.notification.parts(kv.key)?.[1] ?? '')
            const decoded = keyspace.notification.decode(kv.value)
            if (event && decoded.ok && !all.has(event.eventId))
              all.set(event.eventId, shown(event, decoded.value))
          }
      return [...all.values()].sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
    },
  }
}

const shown = (
  { eventId, name, start }: Event,
  { limit, active, hasNoLimit, waitsForPlaces }: StoredSubscription,
): Subscription => ({
  eventId,
  name,
  start,
  ...(!hasNoLimit && { limit }),
  isReached: !hasNoLimit && !active,
  ...(waitsForPlaces && { waitsForPlaces }),
})
