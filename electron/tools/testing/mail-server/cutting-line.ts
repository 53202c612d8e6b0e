import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/**
 * The proxy stalls once, when the till's data matches `says` or the server's data matches `answers`. The matching data is
 * not forwarded.
 */
export interface Cut {
  says?: RegExp
  answers?: RegExp
  /** Called when the data matches. If it returns `go-on`, the bytes are forwarded. Otherwise the connection stays stalled. */
  there(): 'go-on' | undefined
}

/** An unencrypted proxy in front of a mail server. It can stall at any point in the conversation. */
export async function startCuttingLine(serverPort: number, cut: Cut) {
  const sockets = new Set<Socket>()
  let isUsed = false
  const line = createServer(till => {
    const server = connect(serverPort, '127.0.0.1')
    let isSilent = false
    const pass = (from: Socket, to: Socket, stopsAt: RegExp | undefined) => {
      sockets.add(from)
      from.on('error', () => {}).on('close', () => to.end())
      from.on('data', bytes => {
        if (!isUsed && stopsAt?.test(bytes.toString('latin1'))) {
          isUsed = true
          isSilent = cut.there() !== 'go-on'
        }
        if (!isSilent) to.write(bytes)
      })
    }
    pass(till, server, cut.says)
    pass(server, till, cut.answers)
  }).listen(0, '127.0.0.1')
  await once(line, 'listening')
  const hangUp = () => {
    for (const socket of sockets) socket.destroy()
  }
  return {
    port: (line.address() as AddressInfo).port,
    /** Drops the open connections. New ones are still accepted. */
    hangUp,
    [Symbol.dispose]() {
      hangUp()
      line.close()
    },
  }
}
