import { create } from 'zustand'
import type { CustomerWaitingListEntry, CustomerMessage } from '#shared/audience/contract'
import { connected } from '../../../stores/follow-feed'
import { Disconnected } from '../../../transport/failures'
import { useRefresh } from './refresh'
import { boxOffice, tellFailure, useVisit, useWindow } from './visit'

interface CustomerLists {
  favourites: string[]
  subscriptions: { eventId: string; limit?: number | undefined; waitsForPlaces?: boolean | undefined }[]
  messages: CustomerMessage[]
  wishes: CustomerWaitingListEntry[]
}

const empty: CustomerLists = { favourites: [], subscriptions: [], messages: [], wishes: [] }

/** The lists of the customer who is signed in; empty while nobody is. */
export const useLists = create<CustomerLists>(() => empty)

/** Counts readings and sign-outs, so that a late answer is dropped. */
let turn = 0
let readAt = 0
/** A touch reads the lists again after this time. That also tells the till that the customer is still there. */
const readEveryMs = 10_000

export function followCustomer(): void {
  useRefresh.subscribe(() => {
    const own = turn
    // The guest has asked for nothing, so a failure waits for the next try.
    if (useVisit.getState().customer)
      readNews().then(
        news => own === turn && useLists.setState(news),
        () => {},
      )
  })
  useVisit.subscribe(({ customer, touchedAt = 0 }, before) => {
    if (customer) {
      if (!before.customer || touchedAt - readAt > readEveryMs) void readLists()
    } else if (before.customer) {
      turn++
      useLists.setState(empty)
    }
  })
}

/** The lists that change without the customer. */
async function readNews() {
  const [{ messages }, { wishes: entries }] = await Promise.all([
    boxOffice.inbox({}),
    useWindow.getState().welcome?.sendsCodes ? boxOffice.wishes({}) : empty,
  ])
  return { messages, wishes: entries }
}

export async function readLists(): Promise<void> {
  const own = ++turn
  readAt = performance.now()
  try {
    const [{ eventIds }, { subscriptions }, news] = await Promise.all([
      boxOffice.favourites({}),
      boxOffice.subscriptions({}),
      readNews(),
    ])
    if (own === turn) useLists.setState({ favourites: eventIds, subscriptions, ...news })
  } catch (failure) {
    if (own !== turn) return
    if (!(failure instanceof Disconnected)) return tellFailure(failure)
    // The page says by itself that it is cut off. A notice would stay when it is back.
    await connected(new AbortController().signal)
    if (own === turn) void readLists()
  }
}

/** Waits for a change to the lists, and then shows them as they are. */
export const changeLists = (change: Promise<unknown>): Promise<void> => change.then(readLists, tellFailure)
