import { setTimeout as sleep } from 'node:timers/promises'
import type Stripe from 'stripe'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { apiVersion, type StripeTrouble } from '#shared/stripe/stripe'

/**
 * Sends a request through Stripe's SDK, and repeats it if Stripe asks for a slower pace.
 * @throws Refusal `STRIPE_FAILED`
 */
export type StripeCall = <T>(request: (stripe: Stripe) => PromiseLike<T>) => Promise<T>

const timeoutMs = 15_000
const pausesWhenBusyMs = [200, 400, 800, 1_600, 3_200]

/** Loads the SDK. @param standIn the stand-in's URL, if the requests are not meant for Stripe */
export async function openClient(key: string, standIn?: string): Promise<StripeCall> {
  const { default: Sdk } = await import('stripe')
  const url = standIn && new URL(standIn)
  const stripe = new Sdk(key, {
    apiVersion,
    timeout: timeoutMs,
    // The SDK repeats a request that got no response, with the same idempotency key.
    maxNetworkRetries: 1,
    telemetry: false,
    ...(url && { protocol: 'http', host: url.hostname, port: url.port }),
  })
  return async request => {
    for (let tries = 0; ; tries++)
      try {
        return await request(stripe)
      } catch (error) {
        if (!(error instanceof Sdk.errors.StripeError)) throw error
        const why = troubleOf(error)
        const pauseMs = why === 'busy' && pausesWhenBusyMs[tries]
        // Stripe's other messages quote part of the key, so they are not passed on.
        const detail = why === 'rejected' && { code: error.code, message: error.message }
        if (!pauseMs) throw new Refusal('STRIPE_FAILED', { why, ...detail })
        await sleep(pauseMs * (0.5 + Math.random()))
      }
  }
}

function troubleOf({ statusCode, rawType, code }: Stripe.errors.StripeError): StripeTrouble {
  if (statusCode === undefined) return 'unreachable'
  if (statusCode === 401) return 'key-revoked'
  if (statusCode === 403) return 'lacks-permission'
  if (statusCode === 429 || statusCode === 409 || code === 'rate_limit') return 'busy'
  return statusCode >= 500 || statusCode === 424 || rawType === 'idempotency_error' ? 'failing' : 'rejected'
}

/** Whether Stripe understood the request and did not carry it out. */
export const isRejected = (error: unknown): error is Refusal<'STRIPE_FAILED'> =>
  isRefusal(error, 'STRIPE_FAILED') && error.data.why === 'rejected'

/** For `catch`: turns a rejection into undefined, and rethrows everything else. */
export function unlessRejected(error: unknown): undefined {
  if (!isRejected(error)) throw error
}

/** For `catch`: turns the answer that an object does not exist into undefined, and rethrows everything else. */
export function unlessMissing(error: unknown): undefined {
  if (!isRejected(error) || error.data.code !== 'resource_missing') throw error
}

/** Every page of a list. */
export const listAll = <T>(call: StripeCall, list: (stripe: Stripe) => AsyncIterable<T>): Promise<T[]> =>
  call(async stripe => {
    const all: T[] = []
    for await (const item of list(stripe)) all.push(item)
    return all
  })
