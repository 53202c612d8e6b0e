import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { type IncomingHttpHeaders, request } from 'node:http'
import { connect, createServer } from 'node:net'
import { createORPCClient } from '@orpc/client'
import { RPCLink } from '@orpc/client/websocket'
import { os } from '@orpc/server'
import pino from 'pino'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type ClientOptions, WebSocket } from 'ws'
import { z } from 'zod'
import { servePages } from '../../application/router/serve'
import type { PageFile } from '../../application/web/serving/page-files'
import { ecsOptions } from '../../platform/logging/ecs'
import { eventually } from '../../tools/testing/patience'
import { type BrowserHost, type BrowserHostOptions, PortTaken, startBrowserHost } from '.'

const file = (text: string): PageFile => ({
  contentType: 'text/html; charset=utf-8',
  cacheControl: 'no-store',
  read: async () => Buffer.from(text),
})

const router = { greet: os.input(z.string()).handler(({ input }) => `hello ${input}`) }

let host: BrowserHost
let logged = ''
let openPages = 0

async function start(overrides: Partial<Pick<BrowserHostOptions, 'port' | 'pingEveryMs' | 'files'>> = {}) {
  const log = pino(ecsOptions({ name: 'box-office', version: '1' }, 'info'), {
    write: line => (logged += line),
  })
  const openPage = () => {
    openPages++
    return { close: () => openPages-- }
  }
  return startBrowserHost({
    port: 0,
    files: new Map([
      ['/', file('the page')],
      ['/broken.js', { ...file(''), read: () => Promise.reject(new Error('disk on fire')) }],
    ]),
    servePage: servePages({ router, openPage }, log),
    log,
    ...overrides,
  })
}

beforeEach(async () => {
  logged = ''
  openPages = 0
  host = await start()
})
afterEach(() => host.close())

const address = () => new URL(host.address)
const token = () => address().searchParams.get('token') ?? ''
const origin = () => address().origin

/** Sends one request with exactly the given path and headers. */
async function ask(path: string, headers: IncomingHttpHeaders = {}, method = 'GET') {
  const asked = request({ host: '127.0.0.1', port: address().port, path, method, headers })
  asked.end()
  const [response] = await once(asked, 'response')
  let body = ''
  for await (const chunk of response) body += chunk
  return { status: response.statusCode as number, headers: response.headers as IncomingHttpHeaders, body }
}

/** Opens a socket as a page would. Resolves to the socket, or to the HTTP status if it was rejected. */
async function dial(path = `/rpc?token=${token()}`, options: ClientOptions = { origin: origin() }) {
  const socket = new WebSocket(`ws://127.0.0.1:${address().port}${path}`, options)
  socket.binaryType = 'arraybuffer'
  return new Promise<WebSocket | number>((resolve, reject) => {
    socket.once('open', () => resolve(socket))
    socket.once('unexpected-response', (_request, response) => {
      response.resume()
      resolve(response.statusCode ?? 0)
    })
    socket.once('error', reject)
  })
}

async function dialed(...options: Parameters<typeof dial>): Promise<WebSocket> {
  const socket = await dial(...options)
  if (typeof socket === 'number') throw new Error(`turned away with ${socket}`)
  return socket
}

describe('the browser host', () => {
  it('serves the page with a policy that forbids everything it does not need', async () => {
    const { status, headers, body } = await ask('/?token=whatever')
    expect({ status, body }).toEqual({ status: 200, body: 'the page' })
    expect(headers).toMatchObject({
      'content-type': 'text/html; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'no-referrer',
      'cross-origin-opener-policy': 'same-origin',
      'cross-origin-resource-policy': 'same-origin',
    })
    const policy = String(headers['content-security-policy'])
    expect(policy).toMatch(/^default-src 'none'; /)
    expect(policy).toContain("frame-ancestors 'none'")
    expect(policy).not.toMatch(/unsafe|\*|https?:/)
  })

  it.each([
    '/../package.json',
    '/..%2fpackage.json',
    '/%2e%2e/host.js',
    '//etc/passwd',
    '/index',
    '/rpc',
    '*',
  ])('serves nothing at %s, with the same strict policy', async path => {
    const { status, headers, body } = await ask(path)
    expect({ status, body }).toEqual({ status: 404, body: '' })
    expect(headers['content-security-policy']).toMatch(/^default-src 'none'/)
  })

  it('answers HEAD without a body, and rejects methods that modify data', async () => {
    expect(await ask('/', {}, 'HEAD')).toMatchObject({
      status: 200,
      body: '',
      headers: { 'content-length': '8' },
    })
    for (const method of ['POST', 'PUT', 'DELETE', 'OPTIONS'])
      expect(await ask('/', {}, method)).toMatchObject({ status: 405, headers: { allow: 'GET, HEAD' } })
  })

  it('does not reveal why a file cannot be read', async () => {
    expect(await ask('/broken.js')).toMatchObject({ status: 500, body: '' })
    expect(logged).toContain('disk on fire')
  })

  it.each([
    ['not there', new Map()],
    ['half there', new Map([['/', { ...file(''), read: () => Promise.reject(new Error('no such file')) }]])],
  ])('reports that the page is being replaced while it is %s, and asks for a retry', async (_, files) => {
    await host.close()
    host = await start({ files })
    const { status, headers, body } = await ask('/')
    expect({ status, refresh: headers.refresh }).toEqual({ status: 503, refresh: '1' })
    expect(body).toMatch(/This page reloads in a moment/)
  })

  it('accepts only its own host names', async () => {
    const { port } = address()
    for (const name of [`127.0.0.1:${port}`, `localhost:${port}`])
      expect(await ask('/', { host: name })).toMatchObject({ status: 200 })
    for (const name of ['127.0.0.1', 'localhost:1', `evil.example:${port}`, `127.0.0.1.evil.example:${port}`])
      expect(await ask('/', { host: name })).toMatchObject({ status: 403, body: '' })
    expect(await ask('/', { origin: 'https://evil.example' })).toMatchObject({ status: 403 })
    expect(await ask('/', { origin: 'null' })).toMatchObject({ status: 403 })
    expect(await ask('/', { origin: origin() })).toMatchObject({ status: 200 })
  })

  it('rejects a request without a Host header', async () => {
    const socket = connect(Number(address().port), '127.0.0.1')
    socket.end('GET / HTTP/1.0\r\n\r\n')
    const [answer] = await once(socket, 'data')
    expect(String(answer)).toMatch(/^HTTP\/1\.1 403 Forbidden\r\n/)
  })

  it.runIf(process.platform === 'linux')(
    'listens only on 127.0.0.1 (only Linux has a second loopback address)',
    async () => {
      const socket = connect({ host: '127.0.0.2', port: Number(address().port) })
      const [error] = await once(socket, 'error')
      expect(error).toMatchObject({ code: 'ECONNREFUSED' })
    },
  )

  it('proves that it has the page’s token, with a proof bound to the port and the challenge', async () => {
    const proofOf = async (challenge: string, host = address().host) =>
      (await ask('/', { host, 'x-ticketcd-challenge': challenge })).headers['x-ticketcd-proof']
    const proof = createHmac('sha256', token()).update(`${address().host} who are you`).digest('hex')
    expect(await proofOf('who are you')).toBe(proof)
    expect(await proofOf('who are you?')).not.toBe(proof)
    expect(await proofOf('who are you', `localhost:${address().port}`)).not.toBe(proof)
    expect((await ask('/')).headers).not.toHaveProperty('x-ticketcd-proof')
  })

  it('reports which port is in use', async () => {
    const other = createServer().listen(0, '127.0.0.1')
    await once(other, 'listening')
    const { port } = other.address() as { port: number }
    const failure: unknown = await start({ port }).catch((error: unknown) => error)
    other.close()
    expect(failure).toBeInstanceOf(PortTaken)
    expect(failure).toHaveProperty(
      'message',
      `Port ${port} is in use by another program. Choose a different one with --port.`,
    )
  })
})

describe('a connection to the router', () => {
  it('is accepted from our own page with the token', async () => {
    const socket = await dialed()
    const client: { greet(name: string): Promise<string> } = createORPCClient(
      new RPCLink({ websocket: socket as never }),
    )
    expect(await client.greet('ada')).toBe('hello ada')
    expect(openPages).toBe(1)
    socket.close()
    await eventually(() => expect(openPages).toBe(0))
  })

  it('uses a 256-bit token, generated if none is stored', async () => {
    const other = await start()
    expect(Buffer.from(token(), 'base64url')).toHaveLength(32)
    expect(new URL(other.address).searchParams.get('token')).not.toBe(token())
    await other.close()
  })

  it.each([
    ['without a token', '/rpc'],
    ['with an empty token', '/rpc?token='],
    ['with a wrong token', '/rpc?token=x'],
    ['with a token of the right length', `/rpc?token=${'A'.repeat(43)}`],
  ])('is refused %s', async (_what, path) => {
    expect(await dial(path)).toBe(403)
    expect(logged).toContain('wrong-token')
  })

  it('is refused from a different origin or without an origin', async () => {
    const path = `/rpc?token=${token()}`
    const { port } = address()
    for (const given of [
      'https://evil.example',
      'null',
      `http://localhost:${port}`,
      `https://127.0.0.1:${port}`,
    ])
      expect(await dial(path, { origin: given })).toBe(403)
    expect(await dial(path, {})).toBe(403)
    expect(logged).not.toContain(token())
  })

  it('is refused under a different host name, even if the origin matches', async () => {
    const name = `evil.example:${address().port}`
    expect(await dial(`/rpc?token=${token()}`, { origin: `http://${name}`, headers: { host: name } })).toBe(
      403,
    )
    expect(logged).toContain('wrong-host')
  })

  it('is available at only one path', async () => {
    expect(await dial(`/?token=${token()}`)).toBe(404)
    expect(await dial(`/rpc/x?token=${token()}`)).toBe(404)
    expect(openPages).toBe(0)
  })

  it('is closed by a 10 MB message, while the host keeps running', async () => {
    const socket = await dialed()
    socket.send('x'.repeat(10_000_000))
    const [code] = await once(socket, 'close')
    expect(code).toBe(1009)
    await eventually(() => expect(openPages).toBe(0))
    expect(await ask('/')).toMatchObject({ status: 200 })
  })

  it('is closed when the page stops responding', async () => {
    await host.close()
    // The interval is long enough for a busy machine to answer in time.
    host = await start({ pingEveryMs: 300 })
    const silent = await dialed(undefined, { origin: origin(), autoPong: false })
    const cut = once(silent, 'close')
    const alive = await dialed()
    await cut
    await eventually(() => expect(openPages).toBe(1))
    expect(alive.readyState).toBe(WebSocket.OPEN)
  })

  it('is closed when the host stops', async () => {
    const socket = await dialed()
    const ended = once(socket, 'close')
    await host.close()
    await ended
    expect(openPages).toBe(0)
    host = await start()
  })

  it('survives a client that disconnects while being rejected', async () => {
    const socket = connect(Number(address().port), '127.0.0.1')
    socket.write('GET /rpc HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n')
    socket.resetAndDestroy()
    await once(socket, 'close')
    expect(await ask('/')).toMatchObject({ status: 200 })
  })
})

describe('the page count', () => {
  it('is empty only after a period with no pages', async () => {
    // The test controls when each timeout fires, so a slow reload cannot be too late.
    const waits: AbortController[] = []
    using timeout = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => {
      const wait = new AbortController()
      waits.push(wait)
      return wait.signal
    })
    const first = await dialed()
    const gone = vi.fn()
    const waiting = host.pages.gone(80).then(gone)
    first.close()
    await eventually(() => expect(timeout.mock.calls).toEqual([[80]]))
    const reloaded = await dialed()
    waits[0]?.abort()
    reloaded.close()
    await eventually(() => expect(waits).toHaveLength(2))
    expect(gone).not.toHaveBeenCalled()
    waits[1]?.abort()
    await waiting
  })
})
