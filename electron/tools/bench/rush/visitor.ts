import { once } from 'node:events'
import {
  type ClientHttp2Session,
  connect,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
} from 'node:http2'
import { setTimeout as pause } from 'node:timers/promises'
import type { SecureContext } from 'node:tls'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import { createORPCClient } from '@orpc/client'
import { newId } from '#shared/base/ids'
import type { ShopClient } from '#shared/shop/contract'
import { shopPaths, visitHeader } from '#shared/shop/paths'
import { bestOf } from '../../testing/hall'
import { eventId, type RushVenue } from './venue'

export interface Visit {
  /** `cut-off`: the customer has paid, and then found the shop down. */
  outcome: 'paid' | 'walked-away' | 'sold-out' | 'cut-off' | { error: string }
  /** The time of each call that held seats or was told to wait. */
  holdsMs: number[]
  waitedMs: number
  endedAt: number
}

export interface Crowd {
  venue: RushVenue
  /** Trusts Caddy's certificate. */
  secureContext: SecureContext
  /** The files of the first page. */
  paths: readonly string[]
  /** Whether the till was off at any moment since this one. */
  wasOffSince(at: number): boolean
  signal: AbortSignal
}

const payAfterMs = 5_000
const askAgainMs = 2_000
const decoders: Record<string, (body: Buffer) => Buffer> = { br: brotliDecompressSync, gzip: gunzipSync }

async function send(session: ClientHttp2Session, headers: OutgoingHttpHeaders, body?: string) {
  const stream = session.request({ 'accept-encoding': 'gzip, br', ...headers })
  const chunks: Buffer[] = []
  stream.on('data', chunk => chunks.push(chunk)).end(body)
  let response: IncomingHttpHeaders = {}
  stream.once('response', given => {
    response = given
  })
  await once(stream, 'close')
  const decode = decoders[response['content-encoding'] ?? ''] ?? (bytes => bytes)
  return { status: Number(response[':status']), text: () => decode(Buffer.concat(chunks)).toString() }
}

/** The `n`th visitor's browser: one HTTP/2 connection from an address of its own. */
function openBrowser({ venue, secureContext }: Crowd, n: number) {
  const { url } = venue.caddy
  const localAddress = `127.1.${Math.floor(n / 250)}.${1 + (n % 250)}`
  // A failure also fails the requests, which report it.
  const session = connect(url, { secureContext, localAddress } as object).on('error', () => {})
  const headers = {
    ':method': 'POST',
    'content-type': 'application/json',
    origin: url,
    [visitHeader]: newId(),
  }
  /** oRPC's own link would take much of the processor time that the till needs. */
  async function call([name]: readonly string[], json: unknown) {
    const path = `${shopPaths.calls}/${name}`
    const { status, text } = await send(session, { ...headers, ':path': path }, JSON.stringify({ json }))
    // Caddy's own errors have no body.
    const answer = JSON.parse(text() || '{}').json ?? {}
    if (status !== 200) throw Object.assign(new Error(`${status} for ${path}`), { code: answer.code })
    return answer
  }
  return {
    shop: createORPCClient({ call }) as ShopClient,
    async load(path: string) {
      const { status } = await send(session, { ':path': path })
      if (status !== 200) throw new Error(`${status} for ${path}`)
    },
    close: () => session.destroy(),
  }
}

/** Makes the requests that the shop's page makes for a customer who wants the best two seats. Every tenth never pays. */
export async function visit(crowd: Crowd, n: number): Promise<Visit> {
  const { venue, paths, wasOffSince, signal } = crowd
  const { shop, load, close } = openBrowser(crowd, n)
  const times = { holdsMs: [] as number[], waitedMs: 0 }
  let hasPaid = false

  async function hold() {
    for (;;) {
      const askedAt = performance.now()
      let { basket, waiting } = await shop.choose({ wanted: [bestOf(eventId, 2)] })
      const answeredAt = performance.now()
      times.holdsMs.push(answeredAt - askedAt)
      if (basket) return basket
      while (waiting && !signal.aborted) ({ waiting } = await shop.wait({}))
      times.waitedMs += performance.now() - answeredAt
      signal.throwIfAborted()
    }
  }

  async function buy(): Promise<Visit['outcome']> {
    await load(shopPaths.programme)
    await Promise.all(paths.filter(path => path !== shopPaths.programme).map(load))
    const [{ productions }] = await Promise.all([shop.programme({}), shop.venue({}), shop.visit({})])
    await shop.production({ productionId: productions[0]?.productionId ?? '' })
    if ((await shop.performance({ eventId })).performance.state === 'sold-out') return 'sold-out'
    const extras = { orderId: (await hold()).orderId, codes: [], donationMinor: 0 }
    const { totalMinor, cardMinor } = await shop.quote(extras)
    const person = { name: `Visitor ${n}`, email: `visitor${n}@example.test`, language: 'en' } as const
    const form = { ...extras, ...person, totalMinor, cardMinor, wantsNewsletter: n % 4 === 0 }
    const { token, payUrl = '' } = await shop.pay({ ...form, acceptsTerms: true })
    const stripePage = await venue.stripe.open(payUrl)
    if (n % 10 === 9) return 'walked-away'
    await pause(payAfterMs, undefined, { signal })
    hasPaid = (await stripePage.pay()).intentId !== undefined
    await load(shopPaths.order(token))
    await Promise.all([shop.venue({}), shop.visit({})])
    for (; ; await pause(askAgainMs, undefined, { signal })) {
      const { payment } = await shop.order({ token })
      if (payment !== 'confirming') return payment === 'paid' ? payment : { error: payment }
    }
  }

  async function outcome(): Promise<Visit['outcome']> {
    const begunAt = performance.now()
    try {
      return await buy()
    } catch (error) {
      const { code } = error as { code?: string }
      if (code === 'SOLD_OUT') return 'sold-out'
      if (signal.aborted || !wasOffSince(begunAt)) return { error: code ?? String(error) }
      // Those who have paid do not come back, so only the till can finish their payments.
      return hasPaid ? 'cut-off' : pause(askAgainMs * (1 + Math.random())).then(outcome)
    }
  }

  return { outcome: await outcome().finally(close), ...times, endedAt: performance.now() }
}
