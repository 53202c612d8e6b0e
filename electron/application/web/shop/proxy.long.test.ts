import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { globalAgent, type RequestOptions } from 'node:https'
import { type AddressInfo, connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import { createCanvas } from '@napi-rs/canvas'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { visitHeader } from '#shared/shop/paths'
import type { ShopSettings } from '#shared/shop/settings'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { type Caddy, startCaddy, withoutCaddy } from '../../../tools/testing/caddy'
import { rawRequest } from '../../../tools/testing/raw-request'
import { type ShopVenue, startShopVenue } from '../../../tools/testing/shop-venue'
import { standing } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { pageFiles } from '../serving/page-files'

const { eventId } = smallVenue
const script = 'console.log("shop")\n'.repeat(500)
const jpeg = createCanvas(1_200, 630).encodeSync('jpeg')
const hash = createHash('md5').update(jpeg).digest('hex')

describe.skipIf(withoutCaddy)(`the shop behind Caddy (${withoutCaddy ?? 'over HTTPS'})`, () => {
  let venue: ShopVenue
  let caddy: Caddy

  const ask = (path: string, options: RequestOptions & { body?: string } = {}) =>
    rawRequest(caddy.url, path, { ca: caddy.ca, agent: false, ...options })
  const call = (name: string, json: unknown, headers = {}, localAddress = '127.0.0.2') =>
    ask(`/calls/${name}`, { method: 'POST', body: JSON.stringify({ json }), headers, localAddress })

  async function state() {
    for await (const now of await venue.staff.onlineShop.state()) return now
    return expect.fail()
  }
  async function change(wanted: Partial<ShopSettings>) {
    const { settings: seen } = await state()
    return venue.staff.onlineShop.set({ seen, wanted: { ...seen, ...wanted } })
  }

  beforeAll(async () => {
    const folder = await mkdtemp(join(tmpdir(), 'shop-page-'))
    await mkdir(join(folder, 'shop/assets'), { recursive: true })
    await writeFile(join(folder, 'index.html'), '')
    await writeFile(join(folder, 'shop/assets/shop-1.js'), script)
    await copyFile(
      join(import.meta.dirname, '../../../../renderer/shop.html'),
      join(folder, 'shop/shop.html'),
    )
    venue = await startShopVenue({}, undefined, { files: await pageFiles(folder) })
    // The files were read when the shop opened.
    await rm(folder, { recursive: true })
    caddy = await startCaddy(venue.url)
  })
  beforeEach(() => change({ address: caddy.url, isBehindCloudflare: false }).then(() => {}))
  afterAll(async () => {
    await caddy[Symbol.asyncDispose]()
    await venue[Symbol.asyncDispose]()
  })

  it('sells a ticket, and leads back from Stripe to a private page at the public address', async () => {
    const headers = { [visitHeader]: newId(), origin: caddy.url }
    const result = async (name: string, input: unknown) =>
      JSON.parse((await call(name, input, headers)).text).json
    const { basket } = await result('choose', { wanted: standing(1) })
    const extras = {
      orderId: basket.orderId,
      codes: [],
      donationMinor: 0,
      totalMinor: 15_00,
      cardMinor: 15_00,
    }
    const person = { name: 'Nora', email: 'nora@example.test', language: 'en', wantsNewsletter: false }
    const { token, payUrl } = await result('pay', { ...extras, ...person, acceptsTerms: true })
    expect(JSON.stringify(await (await venue.stripe.open(payUrl)).pay())).toContain(
      `${caddy.url}/order/${token}`,
    )
    await expect.poll(async () => (await result('order', { token })).payment).toBe('paid')

    const page = await ask(`/order/${token}`)
    expect(page.status).toBe(200)
    expect(page.text).not.toContain(token)
    expect(page.headers).toMatchObject({
      'x-robots-tag': 'noindex',
      'cache-control': 'no-store',
      'referrer-policy': 'no-referrer',
      'strict-transport-security': 'max-age=31536000',
      'content-security-policy': expect.stringContaining("default-src 'none'; script-src 'self';"),
    })
  })

  it('compresses its files and browsing calls as the browser asks, and hides fields outside the contract', async () => {
    const file = (accepted: string) =>
      ask('/shop/assets/shop-1.js', { headers: { 'accept-encoding': accepted } })
    expect(String(brotliDecompressSync((await file('gzip, br')).bytes))).toBe(script)
    expect(String(gunzipSync((await file('br;q=0, gzip;q=0.5')).bytes))).toBe(script)
    expect(await file('identity')).toMatchObject({
      text: script,
      headers: { vary: 'accept-encoding', 'cache-control': expect.stringContaining('immutable') },
    })
    const { bytes } = await call('performance', { eventId }, { 'accept-encoding': 'br' })
    const { performance } = JSON.parse(String(brotliDecompressSync(bytes))).json
    expect(performance.name).toBe('A Recital')
    expect(performance).not.toHaveProperty('venueId')
  })

  it('writes link previews in which the venue’s text stays text, and serves their picture', async () => {
    const { event, picture, config } = keyspace
    const stored = event.read((await venue.keys.get(event.key(eventId))) ?? expect.fail())
    const [name, description] = ['</title><script>$& "Tom"', `"><img src=x>\n${'word '.repeat(100)}`]
    const languages = { books: 'en', tickets: 'de', names: [] }
    await venue.keys.txn({
      compare: [],
      success: [
        put(event.key(eventId), event.encode({ ...stored, name, description })),
        put(picture.key(hash), picture.encode({ type: 'image/jpeg', base64: jpeg.toString('base64') })),
        put(
          config.branding.key(),
          config.branding.encode({ pictures: { [eventId]: { large: hash, small: hash } } }),
        ),
        put(config.venue.key(), config.venue.encode({ venueId: 'house', languages })),
      ],
    })
    const image = `<meta property="og:image" content="${caddy.url}/pictures/${hash}">`
    await expect.poll(async () => (await ask('/')).text).toContain(image)
    const title = '<title>&#60;/title&#62;&#60;script&#62;$&#38; &#34;Tom&#34;'
    const production = await ask(`/production/${eventId}?from=<b>`)
    for (const part of [
      '<html lang="de"',
      `${title} · The House</title>`,
      `<link rel="canonical" href="${caddy.url}/production/${eventId}">`,
      '<meta name="description" content="&#34;&#62;&#60;img src=x&#62; word word',
      'word…">',
      image,
    ])
      expect(production.text).toContain(part)
    expect(production.headers).not.toHaveProperty('x-robots-tag')
    expect((await ask(`/performance/${eventId}`)).text).toMatch(
      /Tom&#34;, \w+(tag|woch), .+ · The House<\/title>/,
    )
    expect(await ask(`/pictures/${hash}`)).toMatchObject({
      bytes: jpeg,
      headers: { 'content-type': 'image/jpeg', 'cross-origin-resource-policy': 'cross-origin' },
    })
  })

  it('serves the unsubscribe page', async () => {
    expect((await ask('/unsubscribe/wrong', { method: 'POST' })).text).toMatch(/<h1>.+<\/h1>/)
  })

  it('refuses another host, another origin, and a body that is too large or malformed', async () => {
    const headers = { host: 'other.example', origin: 'https://other.example' }
    expect((await rawRequest(venue.url, '/', { headers })).status).toBe(421)
    for (const origin of ['https://other.example', venue.url, 'null'])
      expect((await call('venue', {}, { origin })).status).toBe(403)
    expect((await ask('/calls/venue')).status).toBe(405)
    expect((await call('enterCode', { code: 'x'.repeat(1_000_000) })).status).toBe(413)
    expect(
      (await call('enterCode', { code: 'x'.repeat(20_000) }, { 'transfer-encoding': 'chunked' })).status,
    ).toBe(413)
    for (const body of ['', '{', 'null', '{"json":{"more":1}}'])
      expect((await ask('/calls/venue', { method: 'POST', body })).text).toContain('"code":"BAD_REQUEST"')
    await expect(change({ address: 'http://tickets.example.org' })).rejects.toMatchObject({
      code: 'BAD_REQUEST',
    })
    expect((await change({ address: 'Tickets.Example.org/' })).settings.address).toBe(
      'https://tickets.example.org',
    )
    expect((await ask('/')).status).toBe(421)
  })

  it('stops a greedy visit, but not its neighbour', async () => {
    const greedy = venue.visitor('198.51.100.4')
    const burst = () => Promise.all(Array.from({ length: 250 }, () => greedy.visit({})))
    await expect(burst().then(burst)).rejects.toMatchObject({ code: 'TOO_MANY_TRIES', status: 429 })
    expect(await venue.visitor('198.51.100.4').visit({})).toEqual({ orders: [] })
  })

  it('tells visitors apart whatever they claim, and warns while they all have one address', async () => {
    const visit = (from: string, claimed: string) =>
      call(
        'visit',
        {},
        { [visitHeader]: newId(), 'x-forwarded-for': claimed, 'cf-connecting-ip': claimed },
        from,
      )
    for (let n = 1; n <= 20; n++) {
      expect((await state()).hasOneAddress).toBeUndefined()
      await visit('127.0.0.3', `192.0.2.${n}`)
    }
    expect((await state()).hasOneAddress).toBe(true)
    await change({ isBehindCloudflare: true })
    await visit('127.0.0.3', '192.0.2.99')
    expect((await state()).hasOneAddress).toBeUndefined()
  })

  it('hangs up on a request that never ends', async () => {
    const { host, port } = new URL(venue.url)
    const start = `POST /calls/venue HTTP/1.1\r\nHost: ${host}\r\n`
    const answers = [start, `${start}Content-Length: 9\r\n\r\n{`].map(sent => {
      const socket = connect(Number(port), '127.0.0.1')
      socket.write(sent)
      return text(socket)
    })
    for (const answer of answers) expect(await answer).toContain('408 Request Timeout')
  }, 55_000)

  it('tests its public address, and names what is wrong', async () => {
    const usual = globalAgent.options
    onTestFinished(() => void Object.assign(globalAgent, { options: usual }))
    /** @param options stand for this computer's trusted certificates and name service */
    async function findingAt(address: string | undefined, options: typeof usual = {}) {
      globalAgent.options = { ...usual, ...options }
      await change({ address })
      return (await venue.staff.onlineShop.test()).finding
    }
    async function findingBehind(upstream: string, proxyOptions?: string) {
      await using proxy = await startCaddy(upstream, proxyOptions)
      return await findingAt(proxy.url, { ca: proxy.ca })
    }
    expect(await findingAt(undefined)).toBe('not-set-up')
    expect(await findingAt(caddy.url)).toBe('certificate')
    expect(await findingAt(caddy.url, { ca: caddy.ca })).toBe('fine')
    const unknown = Object.assign(new Error('unknown name'), { code: 'ENOTFOUND' })
    const lookup: typeof usual.lookup = (_name, _options, answer) => answer(unknown, '')
    expect(await findingAt('https://tickets.invalid', { lookup })).toBe('name-not-found')
    expect(await findingBehind(venue.url, 'header_up Host {upstream_hostport}')).toBe('host-not-passed')
    expect(await findingBehind(venue.url, 'header_up -X-Forwarded-For')).toBe('visitor-not-passed')
    const passesClaim = 'header_up X-Forwarded-For {header.X-Forwarded-For}'
    expect(await findingBehind(venue.url, passesClaim)).toBe('visitor-not-passed')

    await using other = await startShopVenue()
    expect(await findingBehind(other.url)).toBe('other-shop')
    const site = createServer((_, response) => response.end('Welcome '.repeat(10_000))).listen(0, '127.0.0.1')
    onTestFinished(() => void site.close())
    await once(site, 'listening')
    const siteAt = `127.0.0.1:${(site.address() as AddressInfo).port}`
    expect(await findingBehind(siteAt)).toBe('other-site')
    await once(site.close(), 'close')
    expect(await findingBehind(siteAt)).toBe('shop-not-reached')
    expect(await findingAt(`https://${siteAt}`)).toBe('no-answer')
    await change({ isBehindCloudflare: true })
    expect(await findingAt(caddy.url, { ca: caddy.ca })).toBe('not-cloudflare')
  })
})
