import type { AnyRouter } from '@orpc/server'
import { ORPCError } from '@orpc/server'
import { RPCHandler } from '@orpc/server/websocket'
import type { Log } from '../../platform/logging/log'

/** The maximum size of a message from a page. The largest real message, a request for forty places, is 6 kB. */
export const MESSAGE_BYTES_MAX = 1024 * 1024

/** The router's connection to one page: a common interface for a WebSocket and a MessagePort. */
export interface PagePort {
  /** Resolves when the message has left this process, so that a feed cannot outpace its page. Never rejects. */
  send(message: string | Uint8Array): Promise<void>
  onMessage(listener: (message: unknown) => void): void
  onClose(listener: () => void): void
  close(): void
}

/** The router, and the context that it keeps for each connected page. */
export interface PageRouter {
  router: AnyRouter
  /** @param drop closes the page's connection */
  openPage(drop: () => void): PageContext
}

export interface PageContext {
  close(): void
}

/**
 * Serves the router to any number of pages, over any transport. A page that sends a malformed message is disconnected.
 * Every other message gets a response, and every feed ends with its connection.
 */
export function servePages(pages: PageRouter, log: Log): (port: PagePort) => void {
  const handler = new RPCHandler(pages.router, {
    clientInterceptors: [
      async ({ next, path, signal }) => {
        const output = await next()
        return isFeed(output) ? watched(output, path, signal, log) : output
      },
    ],
  })
  return port => {
    const context = pages.openPage(() => port.close())
    // The handler uses this object to identify a connection. The code below passes the messages to the handler.
    const peer = { send: (message: string | Uint8Array) => port.send(message), addEventListener() {} }
    const refuse = (error: unknown) => {
      log.warn(
        { 'event.action': 'page-message-refused', err: error },
        'rejected an unreadable message from a page',
      )
      port.close()
    }
    port.onMessage(message => {
      if (typeof message !== 'string') return refuse(new TypeError('not a text'))
      if (message.length > MESSAGE_BYTES_MAX) return refuse(new RangeError(`${message.length} characters`))
      handler.message(peer, message, { context }).catch(refuse)
    })
    port.onClose(() => {
      handler.close(peer)
      context.close()
    })
  }
}

/** Whether a procedure's output is a stream. */
export function isFeed(output: unknown): output is AsyncIterable<unknown> {
  return typeof output === 'object' && output !== null && Symbol.asyncIterator in output
}

/** Forwards `feed` and logs any error other than a refusal. The page is told only that the feed failed. */
async function* watched(
  feed: AsyncIterable<unknown>,
  path: readonly string[],
  signal: AbortSignal | undefined,
  log: Log,
): AsyncGenerator<unknown> {
  try {
    yield* feed
  } catch (error) {
    if (!signal?.aborted && !(error instanceof ORPCError && error.defined))
      log.error(
        { 'event.action': 'feed-failed', 'url.path': path.join('.'), err: error },
        'a feed ended because of a bug',
      )
    throw error
  }
}
