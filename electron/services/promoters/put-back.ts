import { isRefusal } from '#shared/contract/refusals'
import type { Actor } from '../../terminal/audit-log'
import type { Unattended } from '../selling'

/**
 * Cleans up a failed sale from the quota. Unless its order was created after all, the basket is released, which returns
 * the places to the quota. The basket has the same id as the order.
 * @throws ClusterFailure, in which case the caller must retry
 */
export async function putBack({ auditLog, selling }: Unattended, by: Actor, orderId: string): Promise<void> {
  // After these two calls, no delayed request can claim the places or create the order.
  await auditLog.settled()
  if ((await selling.settle(orderId))?.order.buyer === by.username) return
  await selling.release(orderId).catch((error: unknown) => {
    // Someone else has the basket now.
    if (!isRefusal(error)) throw error
  })
}
