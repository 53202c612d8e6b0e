import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises'
import type { WebSocket } from 'ws'
import type { Channel } from '../../../services/api/channel'

/** The number of sockets to write to before yielding to the event loop. */
const socketsAtOnce = 25
/** A subscriber is dropped once this many unread bytes are queued, on top of the system's buffers. */
const unreadBytesMax = 256_000

/** The subscribers of one event. */
export interface FanOut {
  readonly size: number
  /** Sends the socket either the changes since position `after` or the full state, followed by every later change. */
  add(socket: WebSocket, after: string | undefined): void
  remove(socket: WebSocket): void
  /** Call this after each change to the channel. */
  changed(): void
}

/**
 * With few subscribers, changes are sent immediately. With many, they are sent in rounds, and after each round the till
 * pauses for twice as long as it spent writing. Changes that arrive in between are merged, so subscribers use at most a
 * third of the till's time.
 */
export function createFanOut(channel: Channel): FanOut {
  /** The last revision sent to each socket. */
  const sent = new Map<WebSocket, number>()
  let isSending = false

  function send(socket: WebSocket, from: number): void {
    if (socket.bufferedAmount > unreadBytesMax) socket.terminate()
    else socket.send(channel.bytesSince(from), { binary: false })
    sent.set(socket, Math.max(from, channel.revision))
  }

  /** @returns the time spent writing, or 0 if the round never had to yield */
  async function round(): Promise<number> {
    let [written, spentMs, began] = [0, 0, performance.now()]
    for (const [socket, from] of sent) {
      if (from >= channel.revision) continue
      send(socket, from)
      if (++written % socketsAtOnce > 0) continue
      spentMs += performance.now() - began
      await nextTurn()
      began = performance.now()
    }
    return spentMs
  }

  async function sendAll(): Promise<void> {
    isSending = true
    for (let reached = 0; reached !== channel.revision; ) {
      reached = channel.revision
      const spentMs = await round()
      if (spentMs > 0) await pause(2 * spentMs)
    }
    isSending = false
  }

  return {
    get size() {
      return sent.size
    },
    add: (socket, after) => send(socket, channel.revisionAt(after)),
    remove: socket => void sent.delete(socket),
    changed: () => void (isSending || sendAll()),
  }
}
