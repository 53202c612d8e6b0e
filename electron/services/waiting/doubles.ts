import { isDeepStrictEqual } from 'node:util'
import type { StoredWish } from '../../keyspace'
import { wishesAt } from '../selling'
import { editWish } from './edit-list'
import { hasOpenOffer, type Parts, refused } from './parts'

/** A wish stays with its record when that is merged. So a person may have two, of which the later one is spare. */
async function spareWishes(parts: Parts, eventId: string): Promise<StoredWish[]> {
  const wishes = wishesAt(parts.replica.state, eventId)
  const people = await parts.customers.named(wishes.map(({ username }) => username))
  const personOf = ({ username }: StoredWish) => people.get(username)?.username ?? username
  const spare: StoredWish[] = []
  for (const person of new Set(wishes.map(personOf))) {
    const own = wishes.filter(wish => personOf(wish) === person)
    if (own.length < 2) continue
    const offers = await Promise.all(own.map(wish => hasOpenOffer(parts, wish)))
    spare.push(...own.filter(({ orderId }) => !orderId).slice(offers.includes(true) ? 0 : 1))
  }
  return spare
}

/** Leaves each person one turn on an event's list. An offer that was made stays. */
export async function dropSpareWishes(parts: Parts, eventId: string): Promise<void> {
  for (const spare of await spareWishes(parts, eventId))
    await editWish(parts, { username: parts.terminalId }, spare, async wish => {
      if (!isDeepStrictEqual(wish, spare)) throw refused('changed')
      return { action: 'wish-removed', detail: { turn: spare.turn } }
    })
}
