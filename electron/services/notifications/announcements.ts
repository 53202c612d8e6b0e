import type { Event } from '#shared/events/event'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Versioned } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { freshForMs, isDue, type NotificationCause } from './cause'
import { forAll, type Tell } from './deliver'
import { circularCauses, eventCauses } from './event-causes'
import { guestsOf, lastReseating, type NotifiedCustomer, ordersFor } from './guests'
import type { Subscribers } from './subscribers'
import { placesLeft } from './subscriptions'

/** Adapts an event's notification cause to this customer. Undefined if it does not apply to them. */
function ownCause(
  { username, orders }: NotifiedCustomer,
  cause: NotificationCause,
  { eventId }: Event,
  nowMs: number,
): NotificationCause | undefined {
  const { is } = cause.news
  if (orders.length === 0) return cause
  // A manually entered address is notified of changes to its order, but gets no reminders.
  if (is === 'sale-ends' || (is === 'soon' && username === undefined)) return undefined
  const own = { ...cause, news: { ...cause.news, orderIds: orders.map(({ orderId }) => orderId) } }
  if (is !== 'reseated') return own
  // A later move may not affect this customer, so the cause's id comes from their own last reseating.
  const [step] = orders
    .flatMap(order => lastReseating(order, eventId) ?? [])
    .sort((a, b) => b.at.localeCompare(a.at))
  return step && Date.parse(step.at) >= nowMs - freshForMs
    ? { ...own, id: `${is}.${step.operationId}` }
    : undefined
}

/**
 * Notifies an event's customers and subscribers one by one, then writes the `told:` key. If another till takes over
 * before the key is written, it goes through everyone again and skips those already notified.
 */
export function followEvents(
  { connection, replica }: Uses<'connection' | 'replica'>,
  tell: Tell,
  subscribers: Pick<Subscribers, 'of'>,
) {
  const told = new Set<string>()

  const whoMayHear = async (
    event: Event,
    { news: { is } }: NotificationCause,
  ): Promise<NotifiedCustomer[]> => {
    const following = is === 'reseated' || is === 'circular' ? [] : [...subscribers.of(event.eventId)]
    if (is === 'sale-ends' && (following.length === 0 || placesLeft(replica.state, event.eventId) === 0))
      return []
    return guestsOf(connection, await ordersFor(connection, event), following)
  }

  const announce = async (
    { value: event, modRevision }: Versioned<Event>,
    cause: NotificationCause,
    nowMs: number,
  ) => {
    const key = keyspace.told.key(cause.id)
    const kv = await connection.get(key)
    const decoded = kv && keyspace.told.decode(kv.value)
    const before = decoded?.ok ? decoded.value : undefined
    const lacksTyped = before && !before.withTyped && Date.parse(before.at) > nowMs - freshForMs
    if (!kv || lacksTyped) {
      const compare = [unchanged(keyspace.event.key(event.eventId), modRevision)]
      const untold = (await whoMayHear(event, cause)).flatMap(guest => {
        const own = ownCause(guest, cause, event, nowMs)
        return own && !(before && guest.username) ? { guest, own } : []
      })
      if (!(await forAll(untold, ({ guest, own }) => tell(guest, own, compare)))) return
      const people = untold.length + (before?.people ?? 0)
      const value = keyspace.told.encode({ at: new Date(nowMs).toISOString(), people, withTyped: true })
      await connection.txn({ compare: [unchanged(key, kv?.modRevision ?? 0)], success: [put(key, value)] })
    }
    told.add(cause.id)
  }

  return {
    /** Customers of the earliest performance are notified first. */
    async look(nowMs: number): Promise<void> {
      const { state } = replica
      const due = [
        ...[...state.inventories.values()].flatMap(inventory => eventCauses(inventory, nowMs)),
        ...circularCauses(state, nowMs),
      ]
        .filter(cause => !told.has(cause.id) && isDue(state, cause, nowMs))
        .map(cause => ({ cause, event: state.inventories.get(cause.news.eventId)?.event }))
        .sort((a, b) => Date.parse(a.cause.news.start) - Date.parse(b.cause.news.start))
      for (const { cause, event } of due) if (event) await announce(event, cause, nowMs)
    },
  }
}
