import { escapeHtml } from '#shared/base/escape-html'
import type { Answer } from './answers'
import { pay, visit } from './checkout'
import { type Context, find } from './ledger'
import type { Offer, Session } from './objects'
import { testCards } from './payments'

/** The page stands in for Stripe's own, so its language follows the session or the browser, not the venue. */
const wordings = {
  en: {
    language: 'en-GB',
    title: 'Simulated payment',
    warning: 'This page is a simulation. No money is moved, and no real card is needed.',
    total: 'Total',
    good: 'Pay with a test card',
    declined: 'Use a card that is declined',
    wasDeclined: 'Your card was declined. Try another card.',
    back: 'Go back without paying',
    paid: 'Thank you for your payment.',
    expired: 'This payment page has expired.',
    inactive: 'This link is no longer active.',
    missing: 'This payment page does not exist.',
  },
  de: {
    language: 'de',
    title: 'Simulierte Zahlung',
    warning: 'Diese Seite ist eine Simulation. Es fließt kein Geld, und Sie brauchen keine echte Karte.',
    total: 'Gesamt',
    good: 'Mit einer Testkarte bezahlen',
    declined: 'Eine Karte verwenden, die abgelehnt wird',
    wasDeclined: 'Ihre Karte wurde abgelehnt. Versuchen Sie es mit einer anderen Karte.',
    back: 'Ohne Zahlung zurückgehen',
    paid: 'Vielen Dank für Ihre Zahlung.',
    expired: 'Diese Zahlungsseite ist abgelaufen.',
    inactive: 'Dieser Link ist nicht mehr aktiv.',
    missing: 'Diese Zahlungsseite gibt es nicht.',
  },
}
type Words = typeof wordings.en

const style = `:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
  main { max-width: 28rem; margin: auto; padding: 0.5rem; overflow-wrap: anywhere } a { display: block; padding: 0.5rem; text-align: center; color: inherit }
  header { padding: 0 1rem; border: 2px dashed; border-radius: 0.5rem }
  h1 { font-size: 1.5rem } table { width: 100%; margin: 1rem 0; border-collapse: collapse }
  th, td { padding: 0.5rem 0; text-align: left; vertical-align: top } tbody th { font-weight: normal }
  td { padding-left: 1rem; text-align: right; white-space: nowrap } small { display: block }
  tfoot { border-top: 1px solid; font-weight: bold } [role=alert] { font-weight: bold; color: light-dark(#b00020, #ff9a9a) }
  button { width: 100%; min-height: 3rem; margin-bottom: 0.75rem; font: inherit; border: 1px solid; border-radius: 0.5rem }
  button[value=good] { background: #1d4ed8; border-color: #1d4ed8; color: white }`

const paragraph = (text: string) => `<p>${escapeHtml(text)}</p>`
const redirect = (location: string): Answer => ({
  status: 303,
  body: '',
  headers: { location: new URL(location).href },
})

const page = (words: Words, content: string, status = 200): Answer => ({
  status,
  headers: {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'; style-src 'unsafe-inline'",
    'cache-control': 'no-store',
  },
  body: `<!doctype html><html lang="${words.language}"><head><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${words.title}</title><style>${style}</style></head>
<main><header><h1>${words.title}</h1><p>${words.warning}</p></header>${content}</main></html>`,
})

const wholeCurrencies = 'bif clp djf gnf jpy kmf krw mga pyg rwf vnd vuv xaf xof xpf'.split(' ')

function form(words: Words, { lines, amount, currency, notes }: Offer, { cancel_url }: Session): string {
  const format = new Intl.NumberFormat(words.language, { style: 'currency', currency })
  const row = (heading: string, units: number) =>
    `<tr><th scope="row">${heading}</th><td>${format.format(wholeCurrencies.includes(currency) ? units : units / 100)}</td></tr>`
  const rows = lines.map(({ quantity, name, description = '', amount }) =>
    row(
      `${quantity > 1 ? `${quantity} × ` : ''}${escapeHtml(name)}<small>${escapeHtml(description)}</small>`,
      amount,
    ),
  )
  return `<table><tbody>${rows.join('')}</tbody><tfoot>${row(words.total, amount)}</tfoot></table>${notes.map(paragraph).join('')}
<form method="post"><button name="card" value="good">${words.good}</button>
<button name="card" value="declined">${words.declined}</button></form>
${cancel_url ? `<p><a href="${escapeHtml(cancel_url)}">${words.back}</a></p>` : ''}`
}

/** The hosted page of the link or session `id`. `card` is the value of the button that was pressed, if any. */
export function hostedPage(
  contexts: Context[],
  id: string,
  card: string | null,
  browserLanguage = '',
): Answer {
  const context = contexts.find(({ links, sessions }) => links.has(id) || sessions.has(id))
  const session = context?.sessions.get(id)
  const locale = session?.locale && session.locale !== 'auto' ? session.locale : browserLanguage
  const words = locale.startsWith('de') ? wordings.de : wordings.en
  if (!context) return page(words, paragraph(words.missing), 404)
  if (!session) {
    const link = find(context.links, id)
    return link.active
      ? redirect(String(visit(context, link).url))
      : page(words, paragraph(link.inactive_message ?? words.inactive))
  }
  if (session.status === 'open' && (card === 'good' || card === 'declined'))
    pay(context, session, testCards[card])
  if (session.status === 'expired') return page(words, paragraph(words.expired))
  if (session.status === 'open') {
    const alert = session.payment_intent ? `<p role="alert">${words.wasDeclined}</p>` : ''
    return page(words, alert + form(words, find(context.offers, id), session))
  }
  if (card && session.success_url)
    return redirect(session.success_url.replaceAll('{CHECKOUT_SESSION_ID}', id))
  const confirmation = context.links.get(session.payment_link ?? '')?.after_completion.hosted_confirmation
  return page(words, paragraph(confirmation?.custom_message ?? words.paid))
}
