import type { StoreApi } from 'zustand'
import { allOf, type FeedMessage, followFeed } from './follow-feed'
import { feedRefused } from './session'

/** Follows a feed that always sends the full state, so there is nothing to resume. @returns a function that unsubscribes */
export function followStates<T>(
  open: (signal: AbortSignal) => Promise<AsyncIterable<T>>,
  onState: (state: T) => void,
): () => void {
  return followFeed<T, never>({
    open: async (_resume, signal) => snapshots(await open(signal)),
    onSnapshot: onState,
    onChange: onState,
    onRefused: feedRefused,
  })
}

async function* snapshots<T>(states: AsyncIterable<T>): AsyncGenerator<FeedMessage<T, never>> {
  for await (const value of states) yield { kind: 'snapshot', epoch: '', revision: 0, value }
}

/** Writes a full-state feed into `store`. Stopping the feed resets the store. */
export function followInto<Told, State>(
  store: StoreApi<State>,
  open: (signal: AbortSignal) => Promise<AsyncIterable<FeedMessage<Told, Told>>>,
  stateOf: (told: Told, before: State) => NoInfer<State>,
): () => void {
  const set = (told: Told) => store.setState(before => stateOf(told, before), true)
  const stop = followFeed({
    open: (_resume, signal) => open(signal),
    onSnapshot: set,
    onChange: set,
    onRefused: feedRefused,
  })
  return allOf([stop, () => store.setState(store.getInitialState(), true)])
}
