import type { Event } from '#shared/events/event'
import { absent, put, unchanged } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import type { Versioned } from '../../replica'
import type { Uses } from '../../terminal/uses'
import { type Cause, freshForMs, isDue } from './cause'
import { type Deliver, forAll } from './deliver'
import { eventCauses } from './event-causes'
import { lastReseating, ordersFor } from './guests'
import type { Subscribers } from './subscribers'
import { placesLeft } from './subscriptions'

/**
 * Tells an event's guests and subscribers, one by one, and then writes `told:`. A till that takes over before that goes
 * through all of them again, and finds who has the notification already.
 */
export function followEvents(
  { connection, replica }: Uses<'connection' | 'replica'>,
  deliver: Deliver,
  subscribers: Pick<Subscribers, 'of'>,
) {
  const told = new Set<string>()

  /** Each person once, however many orders they have. */
  const whoHears = async (event: Event, cause: Cause, nowMs: number): Promise<Map<string, Cause>> => {
    const { eventId } = event
    const { is } = cause.news
    const people = new Map<string, Cause>()
    if (is !== 'reseated') for (const username of subscribers.of(eventId)) people.set(username, cause)
    if (is === 'sale-ends' && (people.size === 0 || placesLeft(replica.state, eventId) === 0))
      return new Map()
    const reseatedAt = new Map<string, string>()
    for await (const order of ordersFor(connection, event)) {
      const { buyer } = order
      if (is === 'sale-ends') people.delete(buyer)
      else if (is !== 'reseated') people.set(buyer, cause)
      else {
        // A later move may leave this guest alone, so their own last step names the cause.
        const step = lastReseating(order, eventId)
        if (!step || Date.parse(step.at) < nowMs - freshForMs || step.at < (reseatedAt.get(buyer) ?? ''))
          continue
        reseatedAt.set(buyer, step.at)
        people.set(buyer, { ...cause, id: `${is}.${step.operationId}` })
      }
    }
    return people
  }

  const announce = async ({ value: event, modRevision }: Versioned<Event>, cause: Cause, nowMs: number) => {
    const key = keyspace.told.key(cause.id)
    if (!(await connection.get(key))) {
      const compare = [unchanged(keyspace.event.key(event.eventId), modRevision)]
      const people = await whoHears(event, cause, nowMs)
      if (!(await forAll(people, ([username, own]) => deliver({ username, causes: [own], compare })))) return
      const value = keyspace.told.encode({ at: new Date(nowMs).toISOString(), people: people.size })
      await connection.txn({ compare: [absent(key)], success: [put(key, value)] })
    }
    told.add(cause.id)
  }

  return {
    async look(nowMs: number): Promise<void> {
      for (const house of [...replica.state.houses.values()]) {
        const { event } = house
        for (const cause of eventCauses(house, nowMs))
          if (event && !told.has(cause.id) && isDue(replica.state, cause, nowMs))
            await announce(event, cause, nowMs)
      }
    },
  }
}
