import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { WebSocketServer } from 'ws'
import { MESSAGE_BYTES_MAX, type PagePort } from '../../application/router/serve'
import { accessOn, newToken } from '../../application/web/serving/access'
import { keepAlive } from '../../application/web/serving/keep-alive'
import type { PageFiles } from '../../application/web/serving/page-files'
import { serveFiles } from '../../application/web/serving/serve-files'
import { serveSockets } from '../../application/web/serving/serve-sockets'
import type { Log } from '../../platform/logging/log'
import { countPages, type PageTracker } from './pages'

export interface BrowserHostOptions {
  /** 0 picks a free port. */
  port: number
  /** The secret that a page needs to connect. Default: a new one. */
  token?: string | undefined
  files: PageFiles
  servePage(port: PagePort): void
  log: Log
  /** A page that has not answered a ping by the next one is disconnected. Default: 30 s. */
  pingEveryMs?: number
}

export interface BrowserHost {
  /** The URL to open in a browser, including the token. */
  address: string
  pages: PageTracker
  close(): Promise<void>
}

/** The requested port is not available. The message is for the user. */
export class PortTaken extends Error {
  override readonly name = 'PortTaken'
}

/**
 * Serves the page and the router to browsers on this computer: on 127.0.0.1 only, and only to pages that came from
 * here and know the token.
 *
 * @throws PortTaken
 */
export async function startBrowserHost(options: BrowserHostOptions): Promise<BrowserHost> {
  const { files, servePage, log, token = newToken() } = options
  const server = createServer()
  const port = await listen(server, options.port)
  const access = accessOn(port, token)
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX })
  server.on('request', serveFiles(files, access, log))
  server.on('upgrade', serveSockets(sockets, access, servePage, log))
  const pages = countPages(sockets)
  const stopPinging = keepAlive(sockets, options.pingEveryMs ?? 30_000)
  return {
    address: `http://127.0.0.1:${port}/?token=${token}`,
    pages,
    async close() {
      stopPinging()
      const ended = [server, ...sockets.clients].map(
        each => new Promise(resolve => each.once('close', resolve)),
      )
      server.close()
      for (const socket of sockets.clients) socket.terminate()
      server.closeAllConnections()
      await Promise.all(ended)
    },
  }
}

async function listen(server: Server, port: number): Promise<number> {
  server.listen(port, '127.0.0.1')
  try {
    await once(server, 'listening')
    return (server.address() as AddressInfo).port
  } catch (error) {
    throw portFailure(port, error)
  }
}

function portFailure(port: number, error: unknown): unknown {
  switch ((error as NodeJS.ErrnoException).code) {
    case 'EADDRINUSE':
      return new PortTaken(`Port ${port} is in use by another program. Choose a different one with --port.`)
    case 'EACCES':
      return new PortTaken(
        `You do not have permission to use port ${port}. Choose one above 1023 with --port.`,
      )
    default:
      return error
  }
}
