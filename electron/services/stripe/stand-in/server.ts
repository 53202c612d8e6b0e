import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { apiVersion } from '#shared/stripe/stripe'
import { type Answer, ApiError } from './answers'
import { createApi, type Fault } from './api'
import { newId } from './ledger'
import { hostedPage } from './page'
import type { World } from './state'

const requestsKept = 20_000

/** Serves the API and the hosted page on the loopback address, on the world's previous port if that is available. */
export async function serve(world: World, { delayMs = 0, limitsRate = true }) {
  const api = createApi(world, limitsRate)
  const faults = new Set<Fault & { match: RegExp; times: number }>()
  const requests: string[] = []

  /** @returns undefined if the connection is to be cut */
  async function answer(request: IncomingMessage): Promise<Answer | undefined> {
    const { method, headers } = request
    const { pathname, search } = new URL(request.url ?? '/', world.url())
    const encoded = method === 'POST' ? await text(request) : search.slice(1)
    if (!pathname.startsWith('/v1/')) {
      const card = method === 'POST' ? new URLSearchParams(encoded).get('card') : null
      return hostedPage(world.contexts(), pathname.replace('/pay/', ''), card, headers['accept-language'])
    }
    const name = `${method} ${pathname}`
    if (requests.push(name) > requestsKept) requests.shift()
    const fault = [...faults].find(({ match }) => name.search(match) >= 0)
    if (fault && --fault.times <= 0) faults.delete(fault)
    if (delayMs) await sleep(delayMs)
    if (fault?.how === 'lost-request') return undefined
    const result = await api({ name, encoded, headers }, fault)
    return fault?.how === 'lost-response' ? undefined : result
  }

  const server = createServer(async (request, response) => {
    const result = await answer(request)
      .finally(() => (server.listening ? world.save() : undefined))
      .catch((error: unknown) => new ApiError(String(error), { status: 500, type: 'api_error' }).answer)
    if (!result) return void response.destroy()
    const usual = {
      'content-type': 'application/json',
      'request-id': newId('req'),
      'stripe-version': apiVersion,
    }
    response.writeHead(result.status, { ...usual, ...result.headers }).end(result.body)
  })
  // Closing an idle connection could cut a request that nobody asked to lose.
  server.keepAliveTimeout = 0
  const listen = (port: number) => once(server.listen(port, '127.0.0.1'), 'listening')
  await listen(world.state.port).catch(() => listen(0))
  world.state.port = (server.address() as AddressInfo).port

  return {
    /** The latest API requests, oldest first, as `METHOD /v1/path`. */
    requests: (): string[] => [...requests],
    /**
     * Spoils the next `times` requests whose `METHOD /v1/path` matches. A 424 or 500 acts only if `after` is set, and is
     * replayed for its idempotency key. The SDK repeats a cut request once, so losing one for good takes `times: 2`.
     *
     * @returns a function that ends the fault, and lets requests act that are hanging or waiting for approval
     */
    fail(
      match: RegExp,
      how: Fault['how'],
      { times = 1, after = false }: { times?: number; after?: boolean } = {},
    ): () => void {
      let end = () => {}
      const ended = new Promise<void>(resolve => {
        end = resolve
      })
      const fault = { match, how, times, after, ended }
      faults.add(fault)
      return () => {
        faults.delete(fault)
        end()
      }
    },
    async close(): Promise<void> {
      const closed = new Promise(resolve => server.close(resolve))
      server.closeAllConnections()
      await closed
      await world.save()
    },
  }
}
