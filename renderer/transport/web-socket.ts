import { RPCLink } from '@orpc/client/websocket'
import type { OpenLine } from './line'

/** Opens connections to the browser host. Each is a WebSocket to `url`, which includes the token. */
export function overWebSocket(url: string): OpenLine {
  return () =>
    new Promise((resolve, reject) => {
      const socket = new WebSocket(url)
      // Array buffers are read synchronously, so frames stay in order.
      socket.binaryType = 'arraybuffer'
      const broken = new AbortController()
      // Register this before the link's own listener, so that the link's rejections can be told apart from the terminal's
      // errors.
      socket.addEventListener('close', () => {
        broken.abort()
        reject(new Error('The terminal did not take the connection'))
      })
      const link = new RPCLink({ websocket: socket })
      socket.addEventListener('open', () => {
        resolve({ link, broken: broken.signal, close: () => socket.close() })
      })
    })
}
