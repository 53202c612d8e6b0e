import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { createInterface } from 'node:readline'
import { keyIn } from '../../../services/mail'
import { sharedNow } from '../../bench/clock'
import type { ChaosMail } from './history'

/** A loopback mail server that accepts and identifies all email. Unlike Exim, which other tests use, it needs no installation. */
export async function startMailSink() {
  const mails: ChaosMail[] = []
  const server = createServer(socket => {
    let message: string | undefined
    // A till may be killed in the middle of a message.
    const drop = () => socket.destroy()
    socket.on('error', drop).write('220 campaign\r\n')
    createInterface({ input: socket, crlfDelay: Number.POSITIVE_INFINITY })
      .on('line', line => {
        if (message !== undefined && line !== '.') {
          message += `${line}\n`
          return
        }
        if (message !== undefined)
          mails.push({ key: keyIn(message) ?? 'a message without a key', at: sharedNow() })
        message = line === 'DATA' ? '' : undefined
        socket.write(line === 'DATA' ? '354 go on\r\n' : '250 ok\r\n')
      })
      .on('error', drop)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  return { port, mails, [Symbol.asyncDispose]: async () => void server.close() }
}
