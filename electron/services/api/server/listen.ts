import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerOptions } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import type { AddressInfo, Socket } from 'node:net'
import type { ServerProblem } from '#shared/api/server-contract'
import type { ServerSettings } from '#shared/api/venue-server'
import type { Log } from '../../../platform/logging/log'
import { readFile } from '../../../platform/os/file-system'
import { ownAddresses } from '../../tills'
import { pathOf, type Site } from './site'

export interface ApiListener {
  addresses: string[]
  /** Closes every connection immediately, and then the sites. */
  close(): Promise<void>
}

/** Enough for a thousand subscribers and their calls. More would exhaust the till's file descriptors. */
const connectionsMax = 4_000
const problems: Record<string, ServerProblem> = { EADDRINUSE: 'port-taken', EACCES: 'port-denied' }

/**
 * Listens according to the settings, and routes each request to its site.
 * @param timeouts for a server without TLS
 * @returns the problem, if it cannot listen
 */
export async function listen(
  { reach, port, tls }: ServerSettings,
  openSites: () => Promise<Site[]>,
  log: Log,
  timeouts: ServerOptions = {},
): Promise<ApiListener | { problem: ServerProblem; cause: unknown }> {
  let server: Server
  try {
    server = tls ? await secureServer(tls) : createServer(timeouts)
  } catch (cause) {
    return { problem: 'certificate', cause }
  }
  const sites = await openSites()
  const cutOff = serve(server, sites, log)
  const close = async () => {
    const closed = new Promise(resolve => server.close(resolve))
    cutOff()
    await closed
    for (const site of sites) await site.close()
  }
  const only = reach === 'computer' ? '127.0.0.1' : process.env.TICKETCD_SERVE_AT || undefined
  try {
    await once(server.listen(port, only ?? '0.0.0.0'), 'listening')
  } catch (cause) {
    await close()
    return { problem: problems[(cause as NodeJS.ErrnoException).code ?? ''] ?? 'failed', cause }
  }
  server.on('error', error => {
    log.warn({ 'event.action': 'house-server-refused', err: error }, 'could not accept a connection')
  })
  const hosts = only ? [only] : [...ownAddresses(), '127.0.0.1']
  const bound = (server.address() as AddressInfo).port
  return { addresses: hosts.map(host => `${tls ? 'https' : 'http'}://${host}:${bound}`), close }
}

async function secureServer({ certificateFile, keyFile }: NonNullable<ServerSettings['tls']>) {
  return createSecureServer({ cert: await readFile(certificateFile), key: await readFile(keyFile) })
}

/** If a site throws, only that connection is dropped. @returns a function that closes all connections */
function serve(server: Server, sites: readonly Site[], log: Log): () => void {
  const sockets = new Set<Socket>()
  const pass = async (request: IncomingMessage, to: (site: Site | undefined) => unknown) => {
    try {
      await to(sites.find(site => site.serves(pathOf(request))))
    } catch (error) {
      log.error({ 'event.action': 'site-failed', err: error }, 'a request failed because of a bug')
      request.socket.destroy()
    }
  }
  server.maxConnections = connectionsMax
  server.on('connection', socket => {
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
  })
  server.on('request', (request, response) =>
    pass(request, site => (site ? site.request(request, response) : response.writeHead(404).end())),
  )
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => socket.destroy())
    return pass(request, site =>
      site ? site.upgrade(request, socket, head) : socket.end('HTTP/1.1 404 Not Found\r\n\r\n'),
    )
  })
  return () => {
    for (const socket of sockets) socket.destroy()
  }
}
