import { type HTTPPath, oc } from '@orpc/contract'
import { z } from 'zod'
import { instant } from '../../events/event'
import type { ApiTask } from '../api-keys'

export interface OperationMeta {
  /** The tasks whose keys are allowed to call this operation. */
  tasks: readonly ApiTask[]
}

/** A method and a path. Every method but GET writes, and so needs an `Idempotency-Key`. */
export type ApiRoute = `${'GET' | 'POST' | 'PUT' | 'DELETE'} ${HTTPPath}`

export function routeAt(address: ApiRoute) {
  const [method, path] = address.split(' ') as ['GET' | 'POST' | 'PUT' | 'DELETE', HTTPPath]
  return { method, path }
}

/**
 * One API operation. Its output schema is not loose, so fields that the contract does not list are never sent. A schema's
 * `title` is its name in the OpenAPI document; a body without one is named after its operation.
 */
export const operation = (address: ApiRoute, tasks: readonly ApiTask[], summary: string) =>
  oc.$meta<OperationMeta>({ tasks }).route({ ...routeAt(address), summary })

export const nothing = z.object({})

/** A whole number that arrives as text in a URL. */
export const numberInQuery = (least: number, most: number) => z.coerce.number().int().min(least).max(most)

/** An instant sent by a client, with any UTC offset. The services receive it in UTC. */
export const givenInstant = z.iso
  .datetime({
    offset: true,
    error: 'needs a date, a time and an offset or Z, such as 2027-01-21T19:00:00+01:00',
  })
  .transform(given => (given.endsWith('Z') ? given : new Date(given).toISOString()))
  .pipe(instant)
