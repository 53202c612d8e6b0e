import { type AnyRouter, implement, ORPCError } from '@orpc/server'
import type { z } from 'zod'
import type { ApiKey } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import { type ApiOperation, apiContract, apiOperations } from '#shared/api/http/index'
import type { Log } from '../../../platform/logging/log'
import type { ApiAttempt, ApiCallOutcome } from '../../../services/api/calls'
import type { Api } from '../../../services/api/service'
import type { Services } from '../../capabilities'
import { toOrpc } from '../base'
import { entries } from './entries'
import { people } from './people'
import { programme } from './programme'
import { sales } from './sales'
import { publicData } from './told'

/** A request from an API client with a valid key. */
export interface ApiClientContext {
  key: ApiKey
  secret: string
  idempotencyKey: string | undefined
  /** Details that the router records about the request. A `carried-out` call has its own audit record. */
  noted: { operation?: string; as?: 'carried-out' | 'repeated' }
}

const idempotencyKeyAtMost = 200

/** All API operations, implemented by the same services that serve the pages. */
export function createApiRouter(services: Services, api: Api, log: Log): AnyRouter {
  const methods = {
    ...programme(services, api),
    ...sales(services, api),
    ...people(services, api),
    ...entries(services, api),
  }

  /** The loop over the contract cannot give each operation its own type. */
  const answerTo = async ({ servedBy }: ApiOperation, input: unknown, key: ApiKey, attempt?: ApiAttempt) => {
    try {
      const { eventId } = (input ?? {}) as { eventId?: string }
      if (eventId) await services.replica.open([eventId])
      return await methods[servedBy](input as never, { key, ...(attempt as ApiAttempt) })
    } catch (error) {
      throw api.heldEvents.explained(error, key, input ?? {})
    }
  }

  async function write(
    operation: ApiOperation,
    input: unknown,
    { noted, idempotencyKey, key, secret }: ApiClientContext,
  ) {
    if (!idempotencyKey || idempotencyKey.length > idempotencyKeyAtMost) throw apiError('CALL_ID_MISSING')
    const call = { key, secret, idempotencyKey, input, operation: operation.servedBy }
    const { outcome, isRepeated } = await api.once(call, attempt =>
      outcomeOf(operation, answerTo(operation, input, key, attempt)),
    )
    noted.as = isRepeated ? 'repeated' : 'carried-out'
    const { answer, refusal } = outcome
    if (refusal)
      throw new ORPCError(refusal.code, { defined: true, status: refusal.status, data: refusal.data })
    return answer
  }

  /** The API key's task is checked before the input is validated, just as a page's role is. */
  const guarded = (operation: ApiOperation) =>
    implement(apiContract)
      .$context<ApiClientContext>()
      .use(async ({ context: { key, noted }, next }) => {
        noted.operation = operation.servedBy
        const { tasks } = operation
        if (!tasks.some(task => task === key.task)) throw apiError('KEY_NOT_FOR_THIS', { tasks })
        try {
          return await next()
        } catch (error) {
          throw toOrpc(error, err => {
            const fields = { 'event.action': 'procedure-failed', 'url.path': operation.path, err }
            log.error(fields, 'an API request failed because of a bug')
          })
        }
      })[operation.name]

  const routes = apiOperations.map(operation => [
    operation.name,
    guarded(operation)?.handler(({ input, context }) =>
      operation.writes ? write(operation, input, context) : answerTo(operation, input, context.key),
    ),
  ])
  return Object.fromEntries(routes)
}

/** A response or a refusal is final. After a cluster or till failure, the call remains pending. */
async function outcomeOf({ procedure }: ApiOperation, answering: Promise<unknown>): Promise<ApiCallOutcome> {
  try {
    return { answer: (procedure['~orpc'].outputSchema as z.ZodType).parse(await answering) }
  } catch (error) {
    const refusal = toOrpc(error)
    if (!(refusal instanceof ORPCError) || refusal.status >= 500) throw error
    return { refusal: { code: refusal.code, status: refusal.status, data: publicData(refusal.data) } }
  }
}
