import { isRefusal, type Refusal, type RefusalCode } from '#shared/contract/refusals'
import { Disconnected, isCallFailure, pause, TerminalFault, useConnection } from '../transport'

/** One message in a feed defined by the contract. */
export type FeedMessage<S, C> =
  | { kind: 'snapshot'; epoch: string; revision: number; value: S }
  | { kind: 'change'; revision: number; value: C }

/** The position from which a feed can resume. */
export interface FeedPosition {
  epoch: string
  revision: number
}

export interface FeedOptions<S, C> {
  /** Subscribes, starting from `resume` if it is given. */
  open(resume: FeedPosition | undefined, signal: AbortSignal): Promise<AsyncIterable<FeedMessage<S, C>>>
  onSnapshot(value: S, revision: number): void
  onChange(value: C, revision: number): void
  /** Called if the feed does not exist or this user is not allowed to read it. No further callbacks follow. */
  onRefused?(refusal: Refusal): void
}

/** Refusals that a retry cannot change. The others (starting, no quorum) are temporary. */
const finalRefusals: readonly RefusalCode[] = ['NOT_SIGNED_IN', 'FORBIDDEN', 'NOT_FOUND', 'BAD_REQUEST']
const retryMs = 250

/**
 * Follows a feed until it is stopped. After every interruption, it waits for a connection and resumes from the last
 * revision.
 *
 * @returns a function that stops following the feed.
 */
export function followFeed<S, C>(options: FeedOptions<S, C>): () => void {
  const stopped = new AbortController()
  void follow(options, stopped.signal)
  return () => stopped.abort()
}

async function follow<S, C>(options: FeedOptions<S, C>, signal: AbortSignal) {
  let position: FeedPosition | undefined
  while (!signal.aborted) {
    await connected(signal)
    try {
      for await (const message of await options.open(position, signal)) {
        if (signal.aborted) return
        position = positionAfter(message, position)
        if (message.kind === 'snapshot') options.onSnapshot(message.value, message.revision)
        else options.onChange(message.value, message.revision)
      }
    } catch (error) {
      if (signal.aborted) return
      if (error instanceof Disconnected) continue
      if (isRefusal(error) && finalRefusals.includes(error.code)) return options.onRefused?.(error)
      // An error thrown by a store is a bug in this page; a retry would not help.
      if (!isCallFailure(error)) throw error
      if (error instanceof TerminalFault) reportError(error)
    }
    await pause(retryMs, signal)
  }
}

function positionAfter(
  message: FeedMessage<unknown, unknown>,
  before: FeedPosition | undefined,
): FeedPosition {
  if (message.kind === 'snapshot') return { epoch: message.epoch, revision: message.revision }
  if (!before) throw new Error('A feed began with a change instead of a snapshot')
  return { epoch: before.epoch, revision: message.revision }
}

/** Resolves when the page has a connection, or when `signal` aborts. */
export function connected(signal: AbortSignal): Promise<void> {
  return new Promise(resolve => {
    const isOver = () => signal.aborted || useConnection.getState().status === 'connected'
    if (isOver()) return resolve()
    const look = () => {
      if (!isOver()) return
      unsubscribe()
      signal.removeEventListener('abort', look)
      resolve()
    }
    const unsubscribe = useConnection.subscribe(look)
    signal.addEventListener('abort', look)
  })
}

/** Combines several stop functions into one. */
export const allOf = (stops: readonly (() => void)[]) => (): void => {
  for (const stop of stops) stop()
}
