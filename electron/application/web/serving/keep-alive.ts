import type { WebSocket, WebSocketServer } from 'ws'

/**
 * Closes every socket that did not answer the last ping, for example because the client's computer went to sleep.
 * @returns a function that stops the pings
 */
export function keepAlive(sockets: WebSocketServer, everyMs: number): () => void {
  const silent = new WeakSet<WebSocket>()
  const timer = setInterval(() => {
    for (const socket of sockets.clients) {
      if (silent.has(socket)) {
        socket.terminate()
        continue
      }
      silent.add(socket)
      socket.once('pong', () => silent.delete(socket))
      socket.ping()
    }
  }, everyMs)
  return () => clearInterval(timer)
}
