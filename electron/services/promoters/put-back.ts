import { isRefusal } from '#shared/contract/refusals'
import type { Actor } from '../../terminal/audit-log'
import type { Unattended } from '../selling'

/**
 * Ends a sale from the quota that has failed. Unless its order was made after all, its basket is released, and so the
 * places go back to the quota. The basket has the id of the order.
 * @throws ClusterFailure; call it again then
 */
export async function putBack({ auditLog, selling }: Unattended, by: Actor, orderId: string): Promise<void> {
  // After these two, no late message can take the places or make the order.
  await auditLog.settled()
  if ((await selling.settle(orderId))?.order.buyer === by.username) return
  await selling.release(orderId).catch((error: unknown) => {
    // Somebody else has the basket now.
    if (!isRefusal(error)) throw error
  })
}
