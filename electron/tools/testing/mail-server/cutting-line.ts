import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/** Where the line stops, once: at what the till `says`, or at what the server `answers`. Those bytes are not passed on. */
export interface Cut {
  says?: RegExp
  answers?: RegExp
  /** Called there. If it returns `go-on`, the bytes are passed on after all; else the line stays silent. */
  there(): 'go-on' | undefined
}

/** A line to a mail server without encryption, which can stop at any point of the talk. */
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
    /** Breaks the open connections. New ones pass. */
    hangUp,
    [Symbol.dispose]() {
      hangUp()
      line.close()
    },
  }
}
