import { shopPaths, visitHeader } from '#shared/shop/paths'
import type { Log } from '../../../platform/logging/log'
import { pathOf, type Site } from '../../../services/api/server/site'
import { shopSettingsOf } from '../../../services/shop'
import type { Services } from '../../capabilities'
import { deviceAddress } from '../device-address'
import type { PageFiles } from '../serving/page-files'
import { SECURITY_HEADERS } from '../serving/security-headers'
import { refuse } from '../serving/serve-sockets'
import { serveShopCalls } from './calls'

/** Everything that the shop's listener serves. */
export function shopSites(services: Services, files: PageFiles | undefined, log: Log): Site[] {
  const call = serveShopCalls(services, log)
  const shop: Site = {
    serves: () => true,
    async request(request, response) {
      const path = pathOf(request)
      response.setHeaders(new Map(Object.entries(SECURITY_HEADERS)))
      if (path.startsWith(`${shopPaths.calls}/`)) {
        const caller = {
          address: deviceAddress(
            request.socket.remoteAddress ?? '',
            request.headersDistinct['x-forwarded-for'],
          ),
          origin:
            shopSettingsOf(services.replica.state).address ?? `http://127.0.0.1:${request.socket.localPort}`,
          visitKey: request.headers[visitHeader]?.toString(),
        }
        if (!(await call(request, response, caller))) response.writeHead(404).end()
        return
      }
      const file = await files?.get(path.startsWith('/shop/') ? path : '/shop/shop.html')
      if (file) response.writeHead(200, { 'content-type': file.contentType }).end(await file.read())
      else response.writeHead(404).end()
    },
    upgrade: (_, socket) => refuse(socket, 404),
    close() {},
  }
  return [shop]
}
