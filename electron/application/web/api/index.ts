import type { IncomingMessage } from 'node:http'
import { TLSSocket } from 'node:tls'
import { apiPrefix } from '#shared/api/venue-server'
import type { Log } from '../../../platform/logging/log'
import { pathOf, type Site } from '../../../services/api/server/site'
import { createApi } from '../../../services/api/service'
import { freeToAll } from '../../../services/settings/free-to-all'
import type { Services } from '../../capabilities'
import { createApiRouter } from '../../router/api'
import { serveCalls } from './calls'
import { apiPage, pagePolicy } from './page'
import { serveSubscribers } from './subscribers'

/** No response depends on cookies or on the request's origin, so any web page is allowed to read what its API key permits. */
const everyAnswer = new Map([
  ['access-control-allow-origin', '*'],
  ['cache-control', 'no-store'],
  ['content-security-policy', pagePolicy],
  ['referrer-policy', 'no-referrer'],
  ['x-content-type-options', 'nosniff'],
])

/** The API on the venue's server. Everything requires a key except the API page and the OpenAPI document. */
export function openApiSite(services: Services, log: Log): Site {
  const { replica } = services
  const { terminalId, version } = services.welcome()
  const api = createApi({ ...services, terminalId, log, freeToAll: () => freeToAll(replica.state) })
  const call = serveCalls(createApiRouter(services, api, log), api)
  const subscribers = serveSubscribers(api, replica)
  let document: Promise<string> | undefined
  const generate = async () => JSON.stringify(await (await import('./document')).openApiDocument(version))

  return {
    serves: path => path === apiPrefix || path.startsWith(`${apiPrefix}/`),
    async request(request, response) {
      response.setHeaders(everyAnswer)
      const path = pathOf(request).slice(apiPrefix.length)
      if (path === '' || path === '/')
        response.setHeader('content-type', 'text/html; charset=utf-8').end(apiPage(addressOf(request)))
      else if (path === '/openapi.json') {
        document ??= generate()
        response.setHeader('content-type', 'application/json').end(await document)
      } else await call(request, response)
    },
    upgrade: subscribers.upgrade,
    close() {
      subscribers.close()
      return api.close()
    },
  }
}

/** The URL that the client used. The URL is embedded in a script, so a host name with unexpected characters is ignored. */
function addressOf({ headers: { host = '' }, socket }: IncomingMessage): string {
  const name = /^[\w.:[\]-]+$/.test(host) ? host : `${socket.localAddress}:${socket.localPort}`
  return `${socket instanceof TLSSocket ? 'https' : 'http'}://${name}${apiPrefix}`
}
