import { ApiError } from './answers'

export interface Key {
  account: string
  livemode: boolean
  lacks: string[]
}

/** Stripe's name for the permission that covers each path. */
const resources = {
  account: 'accounts_kyc_basic',
  charges: 'charge',
  'checkout/sessions': 'checkout_session',
  disputes: 'dispute',
  events: 'event',
  payment_intents: 'payment_intent',
  payment_links: 'payment_links',
  prices: 'plan',
  products: 'product',
  refunds: 'charge',
  'terminal/locations': 'terminal_location',
  'terminal/readers': 'terminal_reader',
}

/** The permissions that `name` withholds. It is a permission, such as `rak_charge_write`, or a path, such as `payment-links`. */
export function withheldBy(name: string): string[] {
  const withheld = Object.entries(resources).flatMap(([path, resource]) => {
    const [read, write] = [`rak_${resource}_read`, `rak_${resource}_write`]
    if (name === write) return [write]
    return name === read || path === name || path.replace(/[/_]/, '-') === name || path.startsWith(`${name}/`)
      ? [read, write]
      : []
  })
  if (withheld.length === 0) throw new Error(`Stripe has no permission called ${name}.`)
  return withheld
}

/** @throws ApiError 401 if the key is unknown or revoked, and 403 if it may not make the request `METHOD /v1/path` */
export function authorise(keys: Map<string, Key>, secret: string, request: string): Key {
  const key = keys.get(secret)
  const masked = `${secret.slice(0, 8)}****${secret.slice(-4)}`
  if (!key) throw new ApiError(`Invalid API Key provided: ${masked}`, { status: 401 })
  const [, resource] = Object.entries(resources).find(([path]) => request.includes(`/${path}`)) ?? []
  const permission = `rak_${resource}_${request.startsWith('GET') ? 'read' : 'write'}`
  if (key.lacks.includes(permission))
    throw new ApiError(
      `The provided key '${masked}' does not have the required permissions for this endpoint on account '${key.account}'. Having the '${permission}' permission would allow this request to continue.`,
      { status: 403 },
    )
  return key
}
