import type { IncomingMessage } from 'node:http'
import type { ApiKey } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import type { Api } from '../../../services/api/service'

/** Details gathered while admitting a request. They are filled in even if the request is refused. */
export interface Arrival {
  /** The URL with the key removed. */
  url: URL
  key?: ApiKey
  /** Headers to add to the response. */
  headers: Record<string, string>
}

export const arrivalOf = ({ url = '' }: IncomingMessage): Arrival => ({
  url: new URL(url, 'http://localhost'),
  headers: {},
})

/**
 * Looks up the request's key, and counts the call against its rate limit.
 * @throws `KEY_UNKNOWN`, `KEY_IN_ADDRESS`, `TOO_MANY_CALLS`
 */
export function admit(api: Api, request: IncomingMessage, arrival: Arrival): { key: ApiKey; secret: string } {
  const inHeader = /^Bearer +(\S+)$/i.exec(request.headers.authorization ?? '')?.[1]
  const secret = inHeader ?? arrival.url.searchParams.get('key') ?? ''
  arrival.url.searchParams.delete('key')
  const key = api.keyWith(secret)
  arrival.key = key
  const { isAllowed, limit, remaining, resetSeconds } = api.allow(key)
  Object.assign(arrival.headers, {
    'ratelimit-limit': String(limit),
    'ratelimit-remaining': String(remaining),
    'ratelimit-reset': String(resetSeconds),
    ...(!isAllowed && { 'retry-after': String(resetSeconds) }),
  })
  if (!isAllowed) throw apiError('TOO_MANY_CALLS')
  if (!inHeader && key.task !== 'read-events' && key.task !== 'read-sales') throw apiError('KEY_IN_ADDRESS')
  return { key, secret }
}
