import type { IncomingMessage, ServerResponse } from 'node:http'
import { OpenAPIHandler } from '@orpc/openapi/node'
import { type AnyRouter, ORPCError } from '@orpc/server'
import { BodyLimitPlugin } from '@orpc/server/node'
import { apiError } from '#shared/api/http/errors'
import { apiPrefix } from '#shared/api/venue-server'
import type { Api } from '../../../services/api/service'
import type { ApiClientContext } from '../../router/api'
import { told } from '../../router/api/told'
import { type Arrival, admit, arrivalOf } from './door'

const bodyBytesMax = 256_000

/** Handles calls to the contract. Every failure produces the same error format. */
export function serveCalls(router: AnyRouter, api: Api) {
  const handler = new OpenAPIHandler<ApiClientContext & { arrival: Arrival }>(router, {
    plugins: [new BodyLimitPlugin({ maxBodySize: bodyBytesMax })],
    interceptors: [
      async ({ next, ...options }) => {
        const { noted, arrival, secret } = options.context
        try {
          // Calendars and spreadsheets send HEAD before they fetch a feed. Node omits the response body.
          const method = options.request.method === 'HEAD' ? 'GET' : options.request.method
          const { response } = await next({
            ...options,
            request: { ...options.request, method, url: arrival.url },
          })
          if (!response)
            return { matched: true, response: ended(arrival, noted, refused(apiError('NO_SUCH_CALL'))) }
          // The API key may have been revoked while a read request was waiting.
          if (!noted.as) api.keyWith(secret)
          return { matched: true, response: ended(arrival, noted, response) }
        } catch (error) {
          // The router records the operation as its first step, so any error before that must be about the request body.
          const isTooLarge = error instanceof ORPCError && error.code === 'PAYLOAD_TOO_LARGE'
          const why = noted.operation ? error : apiError(isTooLarge ? 'BODY_TOO_LARGE' : 'BODY_UNREADABLE')
          return { matched: true, response: ended(arrival, noted, refused(why)) }
        }
      },
    ],
  })

  const refused = (error: unknown) => ({ ...told(error), headers: {} })

  /** Counts a call that has no audit record of its own, and adds the headers from `Arrival` to its response. */
  function ended<Answer extends { status: number; headers: object }>(
    { key, headers }: Arrival,
    { operation = 'unknown', as }: ApiClientContext['noted'],
    answer: Answer,
  ): Answer {
    if (key && as !== 'carried-out') api.count(key, `${operation} ${as ?? answer.status}`)
    const more = {
      ...(as === 'repeated' && { 'idempotent-replayed': 'true' }),
      ...(answer.status === 401 && { 'www-authenticate': 'Bearer' }),
    }
    return { ...answer, headers: { ...answer.headers, ...headers, ...more } }
  }

  return async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const arrival = arrivalOf(request)
    try {
      const who = admit(api, request, arrival)
      if (hasOtherBody(request)) throw apiError('BODY_UNREADABLE')
      const idempotencyKey = request.headers['idempotency-key']?.toString()
      const context = { ...who, idempotencyKey, arrival, noted: {} }
      const { matched } = await handler.handle(request, response, { prefix: apiPrefix, context })
      if (!matched) throw apiError('NO_SUCH_CALL')
    } catch (error) {
      if (response.headersSent) return void response.destroy()
      const { status, headers, body } = ended(arrival, {}, refused(error))
      response.writeHead(status, { ...headers, 'content-type': 'application/json' }).end(JSON.stringify(body))
    }
  }
}

/** Detects other kinds of body, because the library would also accept forms and files. */
function hasOtherBody({ headers }: IncomingMessage): boolean {
  const hasBody = Number(headers['content-length']) > 0 || headers['transfer-encoding'] !== undefined
  const isJson = /^application\/json\b/.test(headers['content-type'] ?? '') && !headers['content-disposition']
  return hasBody && !isJson
}
