import type { Server, Socket } from 'node:net'

/** The timeout for a client's TLS handshake. Each open connection uses memory on this till. */
export const handshakeTimeout = 10_000
/** The maximum number of unauthenticated connections from one address. */
export const strangersOfOneAddress = 50

/** Stops an unauthenticated client from using up this computer's connections. Call this before the server starts listening. */
export function keepConnections(server: Server) {
  const sockets = new Set<Socket>()
  const strangers = new Set<Socket>()
  server.on('connection', socket => {
    const { remoteAddress } = socket
    const others = [...strangers].filter(other => other.remoteAddress === remoteAddress)
    if (others.length >= strangersOfOneAddress) return void socket.destroy()
    sockets.add(socket)
    strangers.add(socket)
    socket.once('close', () => {
      sockets.delete(socket)
      strangers.delete(socket)
    })
  })
  return {
    /** Marks a connection as authenticated. @param socket the TCP socket, or the TLS socket on top of it */
    welcome({ remoteAddress, remotePort }: Socket): void {
      for (const stranger of strangers)
        if (stranger.remoteAddress === remoteAddress && stranger.remotePort === remotePort)
          strangers.delete(stranger)
    },
    /** Closes the server immediately, even if idle clients are connected. Data already written is still sent. */
    async close(): Promise<void> {
      const closed = new Promise(resolve => server.close(resolve))
      for (const socket of sockets) socket.destroySoon()
      await closed
    },
  }
}
