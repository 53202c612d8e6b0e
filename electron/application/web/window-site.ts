import type { IncomingHttpHeaders } from 'node:http'
import { WebSocketServer } from 'ws'
import type { Log } from '../../platform/logging/log'
import type { Site } from '../../services/api/server/site'
import type { Services } from '../capabilities'
import { audiencePages } from '../router/audience'
import { servePages } from '../router/serve'
import { deviceAddress } from './device-address'
import type { WebAccessGuard } from './serving/access'
import { keepAlive } from './serving/keep-alive'
import { forAudience, type PageFiles } from './serving/page-files'
import { serveFiles } from './serving/serve-files'
import { refuse, serveSockets } from './serving/serve-sockets'

/** The maximum number of open pages, per device and in total. */
const pagesAtMost = { ofOne: 4, ofAll: 200 }
/** Large enough for a hundred individually chosen seats. */
const messageBytesMax = 64 * 1024
/** The ping interval. A phone that has left the venue is detected within two intervals. */
const pingEveryMs = 15_000

const isOwnPage = ({ host, origin }: IncomingHttpHeaders) =>
  origin === `http://${host}` || origin === `https://${host}`

/** Anyone who can reach the server can fetch the files, but only the kiosk's own page is allowed to connect. */
const access: WebAccessGuard = {
  toFiles: () => undefined,
  toSocket: headers => (isOwnPage(headers) ? undefined : 'wrong-origin'),
  proofFor: () => undefined,
}

/** The kiosk for browsers on the venue's network. */
export function windowSite(services: Services, files: PageFiles, log: Log): Site {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: messageBytesMax })
  const pagesOf = audiencePages(services, log)
  const addresses = new Map<unknown, string>()
  const stopPinging = keepAlive(sockets, pingEveryMs)
  return {
    serves: path => !path.startsWith('/api/'),
    request: serveFiles(forAudience(files), access, log),
    upgrade(request, socket, head) {
      const address = deviceAddress(
        request.socket.remoteAddress ?? '',
        request.headersDistinct['x-forwarded-for'],
      )
      const own = [...addresses.values()].filter(other => other === address)
      if (own.length >= pagesAtMost.ofOne || addresses.size >= pagesAtMost.ofAll) return refuse(socket, 429)
      addresses.set(socket, address)
      socket.once('close', () => addresses.delete(socket))
      serveSockets(
        sockets,
        access,
        servePages(pagesOf({ at: 'network', address }), log),
        log,
      )(request, socket, head)
    },
    close: stopPinging,
  }
}
