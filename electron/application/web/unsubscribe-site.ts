import { escapeHtml } from '#shared/base/escape-html'
import { catalogueFor } from '#shared/languages/all'
import { settingOf, venueOf } from '../../data/replica'
import { pathOf, type Site } from '../../services/api/server/site'
import { stopPath } from '../../services/notifications'
import type { Services } from '../capabilities'
import { refuse } from './serving/serve-sockets'

const headers = {
  'Content-Type': 'text/html; charset=utf-8',
  'Content-Security-Policy':
    "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'",
  'Cache-Control': 'no-store',
  'Referrer-Policy': 'no-referrer',
  Allow: 'GET, HEAD, POST',
}

const style = `:root{color-scheme:light dark}body{font:18px/1.5 system-ui,sans-serif;max-width:30em;margin:12vh auto;padding:0 24px}
h1{font-size:1.5em;line-height:1.2}button{font:inherit;padding:12px 24px;border:0;border-radius:8px;background:CanvasText;color:Canvas}`

/**
 * The page that an email's unsubscribe link opens. Unsubscribing requires a POST, sent either by the page's button or by
 * an email client (RFC 8058). A GET changes nothing, because virus scanners follow every link.
 */
export const unsubscribeSite = ({
  notifications,
  replica,
  log,
}: Pick<Services, 'notifications' | 'replica' | 'log'>): Site => ({
  serves: path => path.startsWith(stopPath),
  async request(request, response) {
    request.resume()
    if (!headers.Allow.split(', ').includes(request.method ?? ''))
      return void response.writeHead(405, headers).end()
    const token = pathOf(request).slice(stopPath.length)
    const { kind, language } = await notifications.aboutToken(token)
    const text = catalogueFor({ language, region: settingOf(replica.state, 'region') }).guestMailText.stop
    const answer = (status: number, title: string, says: string, form = '') =>
      void response.writeHead(status, headers).end(`<!doctype html><html lang="${language}">
<meta name="viewport" content="width=device-width,initial-scale=1"><title>${title}</title><style>${style}</style>
<main><p>${escapeHtml(venueOf(replica.state)?.name ?? '')}</p><h1>${title}</h1><p>${says}</p>${form}</main></html>`)
    const form = `<form method="post"><button>${text.button}</button></form>`

    if (!kind) return answer(404, text.wrong, text.wrongNext)
    if (request.method !== 'POST') return answer(200, text.ask, text.ends[kind], form)
    try {
      await notifications.stop(token)
      answer(200, text.done, text.ends[kind])
    } catch (error) {
      log.warn({ 'event.action': 'unsubscribe-failed', err: error }, 'could not unsubscribe a recipient')
      answer(503, text.ask, text.later, form)
    }
  },
  upgrade: (_, socket) => refuse(socket, 404),
  close() {},
})
