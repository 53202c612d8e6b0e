import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { chmod, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import PostalMime, { type Email } from 'postal-mime'
import type { MailServer } from '#shared/mail/mail'
import { makeAuthority, makeNodeCertificate } from '../../../cluster/etcd/certificates'
import { drawPorts } from '../../../cluster/etcd/local/ports'
import { account, dovecotConfiguration, eximConfiguration, type MailServerPaths } from './configuration'

export { account }

const exim = '/usr/sbin/exim4'
const dovecot = '/usr/sbin/dovecot'

export const hasMailServers = process.getuid?.() === 0 && [exim, '/usr/lib/dovecot/imap'].every(existsSync)
/** A title suffix for tests that are skipped when the mail servers are unavailable. */
export const needsMailServers = '(only as root, with Debian’s Exim and Dovecot)'

export interface TestMailServer extends AsyncDisposable {
  ports: MailServerPaths['ports']
  /** The settings for sending through this server, with STARTTLS. */
  settings: MailServer
  /** The messages that were delivered to this address. */
  received(address: string): Promise<Email[]>
  /** The number of messages accepted for this address. The server counts each one before responding. */
  taken(address: string): Promise<number>
  /** Makes the server start accepting mail for `busy…`. */
  beReady(): Promise<void>
}

/** Starts Exim and Dovecot with their own configuration, in a temporary folder and on free loopback ports. */
export async function startMailServer(): Promise<TestMailServer> {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-mail-'))
  const [starttls = 0, tls = 0, imap = 0] = await drawPorts(3)
  const places = { folder, ports: { starttls, tls, imap } }
  const validity = { from: new Date(Date.now() - 3_600_000), until: new Date(Date.now() + 86_400_000) }
  const authority = await makeAuthority('Test mail', validity)
  const { certificate, key } = await makeNodeCertificate(authority, ['127.0.0.1'], validity)
  const inFolder = (name: string) => join(folder, name)
  await writeFile(inFolder('certificate.pem'), certificate)
  await writeFile(inFolder('key.pem'), key)
  await writeFile(inFolder('exim.conf'), eximConfiguration(places), { mode: 0o644 })
  await writeFile(inFolder('dovecot.conf'), dovecotConfiguration(places))
  await chmod(folder, 0o755)
  execFileSync('chown', ['Debian-exim:', folder, inFolder('certificate.pem'), inFolder('key.pem')])

  const servers = [
    spawn(exim, ['-C', inFolder('exim.conf'), '-bdf'], { stdio: 'ignore' }),
    spawn(dovecot, ['-F', '-c', inFolder('dovecot.conf')], { stdio: 'ignore' }),
  ]
  const ended = Promise.all(servers.map(server => once(server, 'exit')))
  const stop = async () => {
    for (const server of servers) server.kill()
    await ended
    await rm(folder, { recursive: true, force: true, maxRetries: 3 })
  }
  for (const port of [starttls, imap])
    while (!(await isListening(port))) {
      if (servers.some(({ exitCode }) => exitCode !== null)) {
        await stop()
        throw new Error('Exim or Dovecot did not start')
      }
      await pause(20)
    }

  const host = '127.0.0.1'
  return {
    ports: places.ports,
    settings: {
      host,
      port: starttls,
      encryption: 'starttls',
      certificate: authority.certificate.trim(),
      user: account.user,
      sender: account.address,
      mailbox: { host, port: imap, encryption: 'starttls' },
    },
    async received(address) {
      const box = inFolder(address === account.address ? 'sender/new' : 'guests/new')
      const names = await readdir(box).catch(() => [])
      const all = await Promise.all(
        names.sort().map(async name => PostalMime.parse(await readFile(join(box, name)))),
      )
      return all.filter(({ to }) => to?.some(one => one.address === address))
    },
    async taken(address) {
      const lines = (await readFile(inFolder('mainlog'), 'utf8')).split('\n')
      return lines.filter(line => line.includes(' <= ') && line.endsWith(` for ${address}`)).length
    },
    beReady: () => writeFile(inFolder('ready'), ''),
    [Symbol.asyncDispose]: stop,
  }
}

const isListening = (port: number) =>
  new Promise<boolean>(resolve => {
    const socket = connect(port, '127.0.0.1', () => resolve(Boolean(socket.destroy())))
    socket.on('error', () => resolve(false))
  })
