import type { WebSocket } from 'ws'
import type { PagePort } from './serve'

/** Wraps a page connected by a WebSocket. */
export function overWebSocket(socket: WebSocket): PagePort {
  return {
    // Send errors can be ignored, because a broken socket also emits `close`.
    send: message => new Promise(resolve => socket.send(message, () => resolve())),
    onMessage(listener) {
      socket.on('message', (data, isBinary) => listener(isBinary ? data : data.toString()))
    },
    onClose(listener) {
      socket.once('close', listener)
    },
    close() {
      // 1008: the message violates a policy.
      socket.close(1008)
    },
  }
}
