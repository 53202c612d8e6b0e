import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { createInterface } from 'node:readline'
import type { MailServer } from '#shared/mail/mail'
import { account } from './configuration'

/** An SMTP server on loopback that imitates the responses of the major providers. */
export async function startProvider() {
  const sockets = new Set<Socket>()
  const provider = {
    taken: [] as { to: string; source: string }[],
    connections: 0,
    /** How many more messages the server accepts before returning Gmail's limit-exceeded response. */
    left: Number.POSITIVE_INFINITY,
    perConnection: Number.POSITIVE_INFINITY,
    /** Overrides the response to a command or to the terminating dot. */
    refuses: (_line: string): string | false => false,
    hangUp() {
      for (const socket of sockets) socket.destroy()
    },
  }
  const signIn = `AUTH PLAIN ${btoa(`\0${account.user}\0${account.password}`)}`

  const server = createServer({ noDelay: true }, socket => {
    provider.connections++
    sockets.add(socket)
    let [to, begun] = ['', 0]
    let lines: string[] | undefined
    function answer(line: string): string {
      if (line.startsWith('EHLO')) return '250-provider\r\n250 AUTH PLAIN'
      if (line.startsWith('AUTH')) return line === signIn ? '235 2.7.0 Accepted' : '535 5.7.8 Not accepted'
      if (line.startsWith('MAIL') && ++begun > provider.perConnection) return '421 4.7.0 Connect again'
      if (line === 'DATA')
        return provider.left > 0 ? '354 Go on' : '550 5.4.5 Daily user sending limit exceeded'
      to = /^RCPT TO:<(.*)>/.exec(line)?.[1] ?? to
      if (lines) {
        provider.taken.push({ to, source: lines.join('\r\n') })
        provider.left--
      }
      return '250 OK'
    }
    socket.on('error', () => {}).write('220 provider\r\n')
    createInterface({ input: socket, crlfDelay: Number.POSITIVE_INFINITY })
      .on('line', line => {
        if (lines && line !== '.') return void lines.push(line.replace(/^\./, ''))
        const said = provider.refuses(line) || answer(line)
        lines = said.startsWith('354') ? [] : undefined
        socket.write(`${said}\r\n`)
      })
      .on('error', () => {})
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const settings: MailServer = {
    host: '127.0.0.1',
    port,
    encryption: 'none',
    user: account.user,
    sender: account.address,
  }
  return Object.assign(provider, {
    settings,
    [Symbol.dispose]() {
      provider.hangUp()
      server.close()
    },
  })
}
