import { v7 } from 'uuid'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { keyspace } from '../../../data/keyspace'
import type { Random } from '../../../services/demo/venue/random'
import { type EventOnSale, leftOf } from './events'
import type { People } from './people'
import type { PopulateSettings } from './settings'

/**
 * Once the sales are done, generates favourites and notifications for the users in `range` and the events in `open`. A
 * notification is delivered if the number of tickets left has dropped to its threshold, and is otherwise pending.
 */
export function* followerEntries(
  open: readonly EventOnSale[],
  range: readonly [number, number],
  { settings, people, random }: { settings: PopulateSettings; people: People; random: Random },
): Generator<BulkEntry> {
  const at = new Date(settings.to).toISOString()
  for (let index = range[0]; index < range[1]; index++) {
    if (random.next() < settings.favouriteProbability) {
      const { eventId } = random.pick(open).event
      const key = keyspace.favourite.key(people.username(index), eventId)
      yield { key, value: keyspace.favourite.encode({ at }) }
    }
    if (random.next() < settings.notificationProbability)
      yield* notificationEntries(people.username(index), random.pick(open), at, settings, random)
  }
}

function* notificationEntries(
  username: string,
  onSale: EventOnSale,
  at: string,
  { triggerProbability }: PopulateSettings,
  random: Random,
): Generator<BulkEntry> {
  const { eventId, name } = onSale.event
  const left = leftOf(onSale)
  // A sold-out event has reached every threshold.
  const triggered = left === 0 || random.next() < triggerProbability
  const limit = triggered ? left + random.below(20) : random.below(left)
  const key = keyspace.notification.key(username, eventId)
  yield { key, value: keyspace.notification.encode({ limit, active: !triggered }) }
  if (!triggered) return
  const inboxId = v7({ msecs: Date.parse(at), random: random.bytes(16) })
  const text = left === 0 ? `${name} is sold out.` : `${name}: ${left} tickets are left.`
  yield {
    key: keyspace.inbox.key(username, inboxId),
    value: keyspace.inbox.encode({ eventId, at, text, read: random.next() < 0.5 }),
  }
}
