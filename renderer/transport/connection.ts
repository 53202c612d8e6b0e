import { type ClientLink, createORPCClient } from '@orpc/client'
import { create, type StoreApi, type UseBoundStore } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import { callFailure, Disconnected } from './failures'
import { ForeignTerminal, type NoContext, type OpenLine, type TransportConnection } from './line'
import { aborted, pause } from './waiting'

/** `since` is in epoch milliseconds. `isForeign` is true if the responding server is not this page's terminal. */
export type ConnectionState =
  | { status: 'connected' }
  | { status: 'connecting'; since: number; isForeign: boolean }

const firstRetryMs = 200
const longestRetryMs = 2_000

/** Runs first on each new connection, for example to resume the session. If it rejects, the connection is replaced. */
export type Greet = (client: TerminalClient) => Promise<void>

/** A page's single connection. */
export interface TerminalConnection {
  client: TerminalClient
  state: UseBoundStore<StoreApi<ConnectionState>>
  start(greet: Greet): void
  close(): void
}

/**
 * Creates a connection that, once started, reconnects automatically. `client` is always the same object, and its calls
 * reject only with a `CallFailure`.
 */
export function createConnection(open: OpenLine): TerminalConnection {
  const connecting = (): ConnectionState => ({ status: 'connecting', since: Date.now(), isForeign: false })
  const state = create<ConnectionState>(connecting)
  const closed = new AbortController()
  let line: TransportConnection | undefined

  const link: ClientLink<NoContext> = {
    call: async (path, input, options) => {
      if (!line || line.broken.aborted) throw new Disconnected(false)
      return callOn(line, path, input, options)
    },
  }

  async function run(greet: Greet) {
    let retryMs = firstRetryMs
    while (!closed.signal.aborted) {
      try {
        const opened = await openAndGreet(greet)
        retryMs = firstRetryMs
        line = opened
        state.setState({ status: 'connected' }, true)
        await aborted(AbortSignal.any([opened.broken, closed.signal]))
        opened.close()
        line = undefined
        state.setState(connecting(), true)
      } catch (error) {
        // Other errors need no handling: the state already records the disconnection and when it began.
        sayWhoAnswers(error instanceof ForeignTerminal)
        await pause(retryMs, closed.signal)
        retryMs = Math.min(retryMs * 2, longestRetryMs)
      }
    }
  }

  function sayWhoAnswers(isForeign: boolean) {
    const now = state.getState()
    if (now.status === 'connecting' && now.isForeign !== isForeign) state.setState({ ...now, isForeign })
  }

  async function openAndGreet(greet: Greet): Promise<TransportConnection> {
    const opened = await open()
    try {
      await greet(clientOver({ call: (path, input, options) => callOn(opened, path, input, options) }))
      return opened
    } catch (error) {
      opened.close()
      throw error
    }
  }

  return {
    client: clientOver(link),
    state,
    start: (greet: Greet) => void run(greet),
    close: () => closed.abort(),
  }
}

async function callOn(
  line: TransportConnection,
  ...[path, input, options]: Parameters<ClientLink<NoContext>['call']>
) {
  try {
    const answer = await line.link.call(path, input, options)
    return isFeed(answer) ? guarded(answer, line) : answer
  } catch (error) {
    throw callFailure(error, line.broken.aborted)
  }
}

function isFeed(answer: unknown): answer is AsyncIterable<unknown> {
  return typeof answer === 'object' && answer !== null && Symbol.asyncIterator in answer
}

/** Wraps `feed`, so that errors during iteration also become a `CallFailure`. */
async function* guarded(feed: AsyncIterable<unknown>, line: TransportConnection) {
  try {
    yield* feed
  } catch (error) {
    throw callFailure(error, line.broken.aborted)
  }
}

function clientOver(link: ClientLink<NoContext>): TerminalClient {
  return createORPCClient(link)
}
