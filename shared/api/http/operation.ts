import { type HTTPPath, oc } from '@orpc/contract'
import { z } from 'zod'
import type { ApiTask } from '../api-keys'

export interface OperationMeta {
  /** The tasks whose keys may call it. */
  tasks: readonly ApiTask[]
}

/** A method and a path. Every method but GET writes, and so needs an `Idempotency-Key`. */
export type Address = `${'GET' | 'POST' | 'PUT' | 'DELETE'} ${HTTPPath}`

export function routeAt(address: Address) {
  const [method, path] = address.split(' ') as ['GET' | 'POST' | 'PUT' | 'DELETE', HTTPPath]
  return { method, path }
}

/** One call of the API. Its output is no loose object: a field that the contract does not name never leaves. */
export const operation = (address: Address, tasks: readonly ApiTask[], summary: string) =>
  oc.$meta<OperationMeta>({ tasks }).route({ ...routeAt(address), summary })

export const nothing = z.object({})

/** A whole number in an address, where it arrives as text. */
export const numberInQuery = (least: number, most: number) => z.coerce.number().int().min(least).max(most)
