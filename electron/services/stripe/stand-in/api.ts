import type { IncomingHttpHeaders } from 'node:http'
import type Stripe from 'stripe'
import { apiVersion } from '#shared/stripe/stripe'
import { type Answer, ApiError, answerOf } from './answers'
import { checkoutRoutes } from './checkout'
import { authorise, type Key } from './keys'
import { currency, type Fields, listOf, optionalText, text } from './parameters'
import { paymentRoutes } from './payments'
import { refundRoutes } from './refunds'
import { readRoutes, route } from './routes'
import type { World } from './state'
import { terminalRoutes } from './terminal'

export interface Fault {
  how: 424 | 429 | 500 | 'lost-request' | 'lost-response' | 'hang' | 'needs-approval'
  after: boolean
  ended: Promise<void>
}

export interface Call {
  /** `METHOD /v1/path` */
  name: string
  encoded: string
  headers: IncomingHttpHeaders
}

function notSimulated(): never {
  throw new ApiError('The stand-in does not simulate this request.')
}

const routes = [
  ...paymentRoutes,
  ...checkoutRoutes,
  ...refundRoutes,
  ...terminalRoutes,
  ...readRoutes(
    '/v1/events',
    context => context.events,
    {
      type: optionalText,
      types: listOf(text(), 20).exactOptional(),
    } satisfies Fields<Stripe.EventListParams>,
    (event, { type = event.type, types = [type] }) => types.includes(event.type),
  ),
  route('GET /v1/account', {}, ({ account, country, currency }) => ({
    id: account,
    object: 'account',
    country,
    default_currency: currency,
    charges_enabled: true,
    business_profile: { name: 'Simulation' },
  })),
  // An empty request to these shows whether a key has their permissions.
  route('POST /v1/products', { name: text() }, notSimulated),
  route('POST /v1/prices', { currency }, notSimulated),
]

const tooMany = () => new ApiError('Request rate limit exceeded.', { status: 429, code: 'rate_limit' })

/** Answers API calls. Rates are measured in real time, because the stand-in's clock may be standing still. */
export function createApi(world: World, limitsRate: boolean) {
  const recent = new Map<string, { at: number; endpoint: string }[]>()
  const running = new Set<string>()

  function countCall({ account, livemode }: Key, endpoint: string): void {
    const at = performance.now()
    const calls = recent.get(`${account} ${livemode}`)?.filter(call => call.at > at - 1_000) ?? []
    if (
      calls.length >= (livemode ? 100 : 25) ||
      calls.filter(call => call.endpoint === endpoint).length >= 25
    )
      throw tooMany()
    recent.set(`${account} ${livemode}`, [...calls, { at, endpoint }])
  }

  async function once(
    key: Key,
    { name, encoded, headers }: Call,
    act: () => Promise<Answer>,
  ): Promise<Answer> {
    const given = String(headers['idempotency-key'] ?? '')
    if (!given || !name.startsWith('POST')) return act()
    if (given.length > 255) throw new ApiError('An idempotency key can have up to 255 characters.')
    const { answers, now } = world.contextOf(key)
    const request = `${name} ${encoded.split('&').sort().join('&')}`
    const earlier = answers.get(given)
    if (earlier?.request === request)
      return { ...earlier.answer, headers: { 'idempotent-replayed': 'true', 'stripe-should-retry': 'false' } }
    if (earlier)
      throw new ApiError(`The idempotency key '${given}' was first used with other parameters.`, {
        type: 'idempotency_error',
      })
    const lock = `${key.account} ${key.livemode} ${given}`
    if (running.has(lock))
      throw new ApiError(`Another request with the idempotency key '${given}' is in progress.`, {
        status: 409,
        code: 'idempotency_key_in_use',
      })
    running.add(lock)
    const answer = await answerOf(act).finally(() => running.delete(lock))
    answers.set(given, { created: now, request, answer })
    return answer
  }

  return (call: Call, fault?: Fault): Promise<Answer> =>
    answerOf(async () => {
      const { name, encoded, headers } = call
      if (fault?.how === 429) throw tooMany()
      const key = authorise(world.state.keys, headers.authorization?.replace('Bearer ', '') ?? '', name)
      const version = headers['stripe-version'] ?? apiVersion
      if (version !== apiVersion) throw new ApiError(`Invalid Stripe API version: ${version}`)
      const found = routes.find(({ pattern }) => pattern.test(name))
      if (!found) throw new ApiError(`Unrecognized request URL (${name}).`, { status: 404 })
      if (limitsRate) countCall(key, found.name)
      const action = found.prepare(encoded)
      const act = () => ({
        status: 200,
        body: JSON.stringify(action(world.contextOf(key), found.pattern.exec(name)?.[1] ?? '')),
      })
      return once(key, call, async () => {
        if (fault?.how === 'hang') await fault.ended
        if (fault?.how === 'needs-approval') {
          void fault.ended.then(() => answerOf(act))
          throw new ApiError('This request is waiting for approval.', { code: 'approval_required' })
        }
        if (fault?.how !== 424 && fault?.how !== 500) return act()
        if (fault.after) await answerOf(act)
        throw new ApiError('An unknown error occurred.', { status: fault.how, type: 'api_error' })
      })
    })
}
