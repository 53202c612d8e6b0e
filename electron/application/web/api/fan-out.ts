import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises'
import type { WebSocket } from 'ws'
import type { Channel } from '../../../services/api/channel'

/** So many sockets are written to before the till may do something else. */
const socketsAtOnce = 25
/** A subscriber that has left so much unread, beyond what the system buffers, is dropped. */
const unreadBytesMax = 256_000

/** The subscribers of one event. */
export interface FanOut {
  readonly size: number
  /** Sends what has changed since the position, or everything, and from then on each change. */
  add(socket: WebSocket, after: string | undefined): void
  remove(socket: WebSocket): void
  /** Call it after each change of the channel. */
  changed(): void
}

/**
 * A few subscribers get a change at once. Many get it in rounds, and after a round the till rests twice as long as it
 * has written. Changes that come meanwhile are merged, so subscribers take at most a third of the till's time.
 */
export function createFanOut(channel: Channel): FanOut {
  /** The revision that each socket has been sent. */
  const sent = new Map<WebSocket, number>()
  let isSending = false

  function send(socket: WebSocket, from: number): void {
    if (socket.bufferedAmount > unreadBytesMax) socket.terminate()
    else socket.send(channel.bytesSince(from), { binary: false })
    sent.set(socket, Math.max(from, channel.revision))
  }

  /** @returns the time spent writing, if the round had to be interrupted */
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
