import { isDeepStrictEqual } from 'node:util'
import type { WaitingListEntry } from '../../data/keyspace'
import { waitingListAt } from '../selling'
import { editEntry } from './edit-list'
import { hasOpenOffer, type WaitingListDependencies, refused } from './parts'

/** An entry stays with its customer record after a merge, so one person may have two. The later one is redundant. */
async function spareEntries(parts: WaitingListDependencies, eventId: string): Promise<WaitingListEntry[]> {
  const entries = waitingListAt(parts.replica.state, eventId)
  const people = await parts.customers.named(entries.map(({ username }) => username))
  const personOf = ({ username }: WaitingListEntry) => people.get(username)?.username ?? username
  const spare: WaitingListEntry[] = []
  for (const person of new Set(entries.map(personOf))) {
    const own = entries.filter(entry => personOf(entry) === person)
    if (own.length < 2) continue
    const offers = await Promise.all(own.map(entry => hasOpenOffer(parts, entry)))
    spare.push(...own.filter(({ orderId }) => !orderId).slice(offers.includes(true) ? 0 : 1))
  }
  return spare
}

/** Leaves each person with one entry on an event's list. Existing offers are kept. */
export async function dropSpareEntries(parts: WaitingListDependencies, eventId: string): Promise<void> {
  for (const spare of await spareEntries(parts, eventId))
    await editEntry(parts, { username: parts.terminalId }, spare, async entry => {
      if (!isDeepStrictEqual(entry, spare)) throw refused('changed')
      return { action: 'wish-removed', detail: { turn: spare.turn } }
    })
}
