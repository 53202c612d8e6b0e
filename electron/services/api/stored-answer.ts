import { z } from 'zod'
import { apiError } from '#shared/api/http/errors'
import { Refusal } from '#shared/contract/refusals'
import type { StoredCall } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { orderIn, orderKey } from '../orders'

const aboutOrder = z.object({ orderId: z.string(), number: z.string().optional() })

/**
 * Whether a call's stored response is still true. A restore recovers the response and the order separately, so the
 * response may confirm an order or step that the venue does not have.
 * @returns false if the call must be carried out again
 * @throws Refusal `LOCKED_AFTER_RESTORE` until an admin has resolved the order; `DISCARDED_AFTER_RESTORE`
 */
export async function isStillTrue(
  { connection, replica }: Uses<'connection' | 'replica'>,
  { callId, outcome }: StoredCall,
  input: unknown,
): Promise<boolean> {
  const confirmed = aboutOrder.safeParse(outcome?.answer).data
  const { orderId } = confirmed ?? aboutOrder.safeParse(input).data ?? {}
  if (outcome?.refusal || !orderId) return true
  const key = orderKey(orderId)
  const { kvs, revision } = await connection.range(key, `${key}\0`)
  await replica.reached(revision)
  const lost = [...replica.state.lostSales.values()].filter(sale => sale.orderId === orderId)
  if (lost.some(({ settled }) => !settled)) throw new Refusal('LOCKED_AFTER_RESTORE', { kind: 'order' })
  const order = orderIn(kvs[0])
  const hasCall = order && (!confirmed || order.callId === callId || order.operations.includes(callId))
  if (!hasCall && lost.some(({ settled }) => !settled?.broughtBack)) throw apiError('DISCARDED_AFTER_RESTORE')
  // A retry that found no stored response has recreated the order under another number.
  return hasCall === true && order?.number === (confirmed?.number ?? order?.number)
}
