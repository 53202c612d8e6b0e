import { create } from 'zustand'
import type { CustomerMessage, CustomerWaitingListEntry } from '#shared/audience/contract'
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

/** The signed-in customer's lists. Empty when no customer is signed in. */
export const useLists = create<CustomerLists>(() => empty)

/** Incremented on each read and sign-out, so that stale responses are dropped. */
let turn = 0
let readAt = 0
/** After this interval, a touch reloads the lists. This also signals to the till that the customer is still active. */
const readEveryMs = 10_000

export function followCustomer(): void {
  useRefresh.subscribe(() => {
    const own = turn
    // This is a background refresh, so ignore a failure and wait for the next attempt.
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

/** Reads the lists that can change without any action by the customer. */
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
    // Wait silently: the page already shows that it is disconnected, and a notice would linger after reconnecting.
    await connected(new AbortController().signal)
    if (own === turn) void readLists()
  }
}

/** Waits for a change to complete, then reloads the lists. */
export const changeLists = (change: Promise<unknown>): Promise<void> => change.then(readLists, tellFailure)
