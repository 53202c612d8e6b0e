import type { IncomingMessage, ServerResponse } from 'node:http'
import { isRefusal } from '#shared/contract/refusals'
import { shopPaths } from '#shared/shop/paths'
import type { Log } from '../../../platform/logging/log'
import { pathOf, type Site } from '../../../services/api/server/site'
import { readPicture } from '../../../services/branding'
import { type Caller, type ShopService, shopSettingsOf } from '../../../services/shop'
import { type AddressEcho, shopIdOf } from '../../../services/shop/address-test'
import type { Services } from '../../capabilities'
import { toOrpc } from '../../router/base'
import type { PageFiles } from '../serving/page-files'
import { SECURITY_HEADERS } from '../serving/security-headers'
import { refuse } from '../serving/serve-sockets'
import { unsubscribeSite } from '../unsubscribe-site'
import { createBudgets, tryAgainSoon } from './budgets'
import { procedureAt, refuseCall, serveCall } from './calls'
import { immutable, readShopFiles } from './files'
import { respondWithPage, servePage } from './page'
import { respond, respondInWords } from './respond'
import { callerOf, originOf, reportedAddress, watchAddresses } from './visitor'

const usualHeaders = new Map(Object.entries({ ...SECURITY_HEADERS, 'cache-control': 'no-store' }))
const picturePath = shopPaths.picture('')
/** A visitor who stops reading a response loses the connection after this long. A payment never takes as long. */
const silentMs = 120_000

/** Everything that the shop's listener serves, and so everything that the internet can reach. */
export async function shopSite(
  services: Services,
  { files, log }: { files?: PageFiles | undefined; log: Log },
  onOneAddress: (hasOneAddress: boolean) => void,
): Promise<Site> {
  const { html, assets } = await readShopFiles(files)
  const unsubscribe = unsubscribeSite(services)
  const budgets = createBudgets(services.clock)
  const noteVisitor = watchAddresses(onOneAddress)

  /** For a visitor who gets no connection to wait on. Asking still keeps their place in the queue. */
  async function withoutWaiting(): Promise<ShopService> {
    const shop = await services.shop()
    const wait: ShopService['wait'] = async (input, caller) => {
      if ((await shop.wait(input, { ...caller, signal: AbortSignal.timeout(0) })).waiting)
        throw tryAgainSoon()
      return {}
    }
    return { ...shop, wait }
  }

  async function route(path: string, caller: Caller, response: ServerResponse): Promise<void> {
    const procedure = procedureAt(path)
    if (!budgets.mayOpen(caller, response)) throw tryAgainSoon()
    if (procedure) {
      budgets.spend(caller)
      const shop = procedure === 'wait' && !budgets.mayWait(response) ? withoutWaiting : services.shop
      return serveCall(shop, procedure, caller, response)
    }
    if (unsubscribe.serves(path)) {
      budgets.spend(caller)
      return unsubscribe.request(response.req, response)
    }
    if (!['GET', 'HEAD'].includes(response.req.method ?? ''))
      return respond(response, 405, { allow: 'GET, HEAD' })
    const asset = assets.get(path)
    if (asset) return asset(response)
    const picture =
      path.startsWith(picturePath) && (await readPicture(services, path.slice(picturePath.length)))
    if (picture) {
      // Emails and link previews show the pictures on other sites.
      const headers = { 'cache-control': immutable, 'cross-origin-resource-policy': 'cross-origin' }
      return respond(response, 200, { ...headers, 'content-type': picture.type }, picture.bytes)
    }
    budgets.spend(caller)
    if (!html)
      return respondInWords(response, 503, 'The shop’s page is missing. Build it with "npm run build".')
    return servePage(await services.shop(), html, path, caller, response)
  }

  /** The page can explain a failure in the visitor's language, and tries again by itself. */
  function failPage(response: ServerResponse, error: unknown): void {
    toOrpc(error, err =>
      log.error({ 'event.action': 'site-failed', err }, 'a request failed because of a bug'),
    )
    response.setHeader('retry-after', 10)
    respondWithPage(response, isRefusal(error, 'TOO_MANY_TRIES') ? 429 : 503, html ?? '')
  }

  async function request(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [path, settings] = [pathOf(request), shopSettingsOf(services.replica.state)]
    const origin = originOf(request, settings)
    const isPublic = origin !== undefined && origin === settings.address
    response.setHeaders(usualHeaders).setTimeout(silentMs)
    if (isPublic) response.setHeader('strict-transport-security', 'max-age=31536000')
    // The test is answered for any `Host`, because a wrong one is among the things that it looks for.
    if (path === shopPaths.addressTest) {
      const echo: AddressEcho = {
        shopId: shopIdOf(services),
        isHostPassed: isPublic,
        visitor: reportedAddress(request, settings),
        isViaCloudflare: 'cf-connecting-ip' in request.headers,
      }
      return respond(response, 200, { 'content-type': 'application/json' }, JSON.stringify(echo))
    }
    if (!origin) return respondInWords(response, 421, 'This is not the shop’s public address.')
    const caller = callerOf(request, settings, origin)
    if (isPublic) noteVisitor(caller)
    await route(path, caller, response).catch((error: unknown) =>
      procedureAt(path) ? refuseCall(response, error, log) : failPage(response, error),
    )
  }

  return {
    serves: () => true,
    request,
    upgrade: (_, socket) => refuse(socket, 404),
    close: () => onOneAddress(false),
  }
}
