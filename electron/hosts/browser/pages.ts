import { EventEmitter, once } from 'node:events'
import type { WebSocketServer } from 'ws'

/** The pages that are connected to a browser host. */
export interface PageTracker {
  /** How many pages have connected so far. */
  readonly seen: number
  /** Resolves when more than `seen` pages have connected. */
  moreThan(seen: number): Promise<void>
  /** Resolves when no page has been connected for `forMs`. The delay gives a reloading page time to come back. */
  gone(forMs: number): Promise<void>
}

export function countPages(sockets: WebSocketServer): PageTracker {
  const changes = new EventEmitter()
  let seen = 0
  sockets.on('connection', socket => {
    seen++
    changes.emit('change')
    socket.once('close', () => changes.emit('change'))
  })
  return {
    get seen() {
      return seen
    },
    async moreThan(before) {
      while (seen <= before) await once(changes, 'change')
    },
    async gone(forMs) {
      for (;;) {
        const change = once(
          changes,
          'change',
          sockets.clients.size === 0 ? { signal: AbortSignal.timeout(forMs) } : {},
        )
        if (
          await change.then(
            () => false,
            () => true,
          )
        )
          return
      }
    },
  }
}
