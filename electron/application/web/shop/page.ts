import type { ServerResponse } from 'node:http'
import { escapeHtml } from '#shared/base/escape-html'
import { languageFor, namesIn } from '#shared/base/venue-languages'
import { catalogueFor } from '#shared/languages/all'
import { shopPaths } from '#shared/shop/paths'
import type { Caller, ShopService } from '../../../services/shop'
import { respond } from './respond'

const descriptionAtMost = 200

/** What search engines and messaging apps, which run no scripts, are told about a page. */
interface Preview {
  title?: string
  description?: string | undefined
  picture?: string | undefined
}

const isPersonal = (path: string) =>
  path === shopPaths.checkout || path === shopPaths.findTickets || path === shopPaths.order(lastPart(path))
const lastPart = (path: string) => path.slice(path.lastIndexOf('/') + 1)

/** Sends the shop's one HTML page. At an unknown path its status is 404, and its script tells the visitor so. */
export async function servePage(
  shop: ShopService,
  html: string,
  path: string,
  caller: Caller,
  response: ServerResponse,
): Promise<void> {
  const venue = await shop.venue({}, caller)
  const language = languageFor('tickets', venue.languages)
  const named = namesIn(language, venue.languages?.names ?? [])

  async function previewOf(): Promise<Preview | undefined> {
    if (path === shopPaths.terms || path === shopPaths.privacy) return {}
    const { productions } = await shop.programme({}, caller)
    if (path === shopPaths.programme)
      return {
        description: productions.map(({ name }) => named(name)).join(' · '),
        picture: productions.find(({ picture }) => picture)?.picture?.large,
      }
    for (const { productionId, name, picture, performances } of productions) {
      const performance = performances.find(({ eventId }) => path === shopPaths.performance(eventId))
      if (!performance && path !== shopPaths.production(productionId)) continue
      const { description } = await shop.production({ productionId }, caller)
      if (!performance) return { title: named(name), description, picture: picture?.large }
      const { format } = catalogueFor({ language, region: venue.region })
      const when = format.date(performance.start, venue.timeZone, { dateStyle: 'full', timeStyle: 'short' })
      return { title: `${named(performance.name)}, ${when}`, description, picture: picture?.large }
    }
    return undefined
  }

  const preview = isPersonal(path) ? undefined : await previewOf()
  const pictureUrl = (hash: string | undefined) => hash && caller.origin + shopPaths.picture(hash)
  const url = preview && caller.origin + path
  const description = shortened(preview?.description ?? '')
  const tags = {
    'link rel="icon" href': pictureUrl(venue.logo),
    'link rel="canonical" href': url,
    'meta name="description" content': description,
    'meta name="twitter:card" content': preview?.picture && 'summary_large_image',
    'meta property="og:type" content': preview && 'website',
    'meta property="og:url" content': url,
    'meta property="og:site_name" content': venue.name,
    'meta property="og:title" content': preview?.title ?? venue.name,
    'meta property="og:description" content': description,
    'meta property="og:image" content': pictureUrl(preview?.picture ?? venue.logo),
  }
  const head = [
    `<title>${escapeHtml([preview?.title, venue.name].filter(Boolean).join(' · '))}</title>`,
    ...Object.entries(tags).flatMap(([tag, value]) => (value ? `<${tag}="${escapeHtml(value)}">` : [])),
  ]
  // A function as the replacement keeps `$&` in a name from being expanded.
  const page = html
    .replace('<html lang="en"', `<html lang="${language}"`)
    .replace(/<title>.*?<\/title>/, () => head.join('\n'))
  respondWithPage(response, preview || isPersonal(path) ? 200 : 404, page, preview !== undefined)
}

export function respondWithPage(response: ServerResponse, status: number, html: string, isIndexed = false) {
  if (!isIndexed) response.setHeader('x-robots-tag', 'noindex')
  respond(response, status, { 'content-type': 'text/html; charset=utf-8' }, html)
}

function shortened(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length > descriptionAtMost ? `${line.slice(0, descriptionAtMost).replace(/ \S*$/, '')}…` : line
}
