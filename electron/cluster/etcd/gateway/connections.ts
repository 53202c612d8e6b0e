import type { Server, Socket } from 'node:net'

/** How long a caller may take for the TLS handshake: each open connection costs this till memory. */
export const handshakeTimeout = 10_000
/** The most unauthenticated connections that one address may have open. */
export const strangersOfOneAddress = 50

/**
 * Keeps one stranger from taking all connections that this computer can have. To be called before the server listens.
 */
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
    /** Closes the server at once, even with silent clients connected. Data already written is still sent. */
    async close(): Promise<void> {
      const closed = new Promise(resolve => server.close(resolve))
      for (const socket of sockets) socket.destroySoon()
      await closed
    },
  }
}
