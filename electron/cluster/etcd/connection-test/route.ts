import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { connect } from 'node:net'
import { type Deadline, Found } from './problem'

export interface HostAndPort {
  host: string
  port: number
}

export function addressOf(endpoint: string): HostAndPort {
  const { hostname, port, protocol } = new URL(endpoint)
  // `URL` keeps an IPv6 address in brackets, and drops the default port of a scheme.
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) || (protocol === 'https:' ? 443 : 80) }
}

/** Resolves the host name and opens a connection to the port. @throws Found */
export async function findRoute({ host, port }: HostAndPort, deadline: Deadline): Promise<void> {
  const unanswered = new Found('name-unanswered', host)
  await deadline.within(lookup(host), unanswered).catch((error: NodeJS.ErrnoException) => {
    throw error.code === 'ENOTFOUND' ? new Found('name-unknown', host) : unanswered
  })
  const socket = connect({ host, port })
  const silent = new Found('silent', host)
  try {
    await deadline.within(once(socket, 'connect'), silent)
  } catch (error) {
    // If the name resolves to several addresses, all of them were tried.
    const { code, errors = [] } = error as NodeJS.ErrnoException & { errors?: NodeJS.ErrnoException[] }
    const refused = [code, ...errors.map(each => each.code)].includes('ECONNREFUSED')
    throw refused ? new Found('port-closed', String(port)) : silent
  } finally {
    socket.destroy()
  }
}
