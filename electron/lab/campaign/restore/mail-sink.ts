import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { createInterface } from 'node:readline'

/** Takes every e-mail on the loopback, and notes its recipient. The tests' Exim would have to be installed. */
export async function startMailSink() {
  const recipients: string[] = []
  const server = createServer(socket => {
    let recipient = ''
    let isInMessage = false
    // A till may be killed in the middle of a message.
    const drop = () => socket.destroy()
    socket.on('error', drop).write('220 campaign\r\n')
    createInterface({ input: socket, crlfDelay: Number.POSITIVE_INFINITY })
      .on('line', line => {
        if (isInMessage && line !== '.') return
        if (isInMessage) recipients.push(recipient)
        recipient = /^RCPT TO:<(.*)>/.exec(line)?.[1] ?? recipient
        isInMessage = line === 'DATA'
        socket.write(isInMessage ? '354 go on\r\n' : '250 ok\r\n')
      })
      .on('error', drop)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  return { port, recipients, [Symbol.asyncDispose]: async () => void server.close() }
}
