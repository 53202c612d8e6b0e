import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import { drawPorts } from '../../../cluster/etcd/local/ports'

/**
 * A printer's network port on loopback. It serves one connection at a time, and data from other connections waits until
 * the active one closes. Source: Epson, UB-E02 Technical Reference, 4.5.
 */
export async function openPort(on: { packet(bytes: Uint8Array): void; hangUp(): void }) {
  const sockets: Socket[] = []
  let isFull = false
  const serve = () => (isFull ? sockets[0]?.pause() : sockets[0]?.resume())
  const server = createServer({ pauseOnConnect: true, noDelay: true }, socket => {
    sockets.push(socket)
    socket.on('data', on.packet)
    socket.on('error', () => {})
    socket.on('close', () => {
      sockets.splice(sockets.indexOf(socket), 1)
      serve()
      on.hangUp()
    })
    serve()
  })
  const [port = 0] = await drawPorts(1)
  await once(server.listen(port, '127.0.0.1'), 'listening')

  return {
    number: port,
    get connections() {
      return sockets.length
    },
    /** Sends bytes over the active connection. */
    say(...bytes: number[]) {
      if (sockets[0]?.writable) sockets[0].write(Uint8Array.from(bytes))
    },
    /** A printer with a full buffer stops reading from the network. */
    setFull(is: boolean) {
      isFull = is
      serve()
    },
    async switchOn() {
      if (!server.listening) await once(server.listen(port, '127.0.0.1'), 'listening')
    },
    async switchOff() {
      for (const socket of [...sockets]) socket.destroy()
      if (server.listening) await once(server.close(), 'close')
    },
  }
}
