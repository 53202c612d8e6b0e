import { isRefusal } from '#shared/contract/refusals'
import type { Place } from '#shared/orders/order'
import { rangesOf } from '#shared/selling/block'
import { ClusterFailure } from '../../cluster/model'
import { claimKey, keyspace } from '../../keyspace'
import type { Actor } from '../../terminal/book'
import type { Unattended } from '../selling'

/**
 * Ends a sale from the quota that has failed. Unless its order was made after all, its places are blocked again: all
 * that nobody else has taken meanwhile. The sale's basket has the id of its order.
 * @throws ClusterFailure; call it again then
 */
export async function putBack(
  { connection, book, selling }: Unattended,
  by: Actor,
  { orderId, eventId, places }: { orderId: string; eventId: string; places: readonly Place[] },
): Promise<void> {
  // After these two, no late message can take the places or make the order.
  await book.settled()
  if ((await selling.settle(orderId))?.order.buyer === by.username) return
  await selling.release(orderId).catch((error: unknown) => {
    // Somebody else has the basket now.
    if (!isRefusal(error)) throw error
  })
  const kvs = await Promise.all(places.map(place => connection.get(claimKey(place))))
  const claims = kvs.map(kv => kv && keyspace.claim.read(kv))
  // A basket whose opening had no answer cannot be released. It ends with its lease.
  if (claims.some(claim => claim?.state === 'hold' && claim.basketId === orderId))
    throw new ClusterFailure('unavailable', `basket ${orderId} has not ended yet`)
  const ranges = rangesOf(places.filter((_, n) => !claims[n]))
  if (ranges.length === 0) return
  await selling.blocks.block(by, {
    operationId: `${orderId}.back`,
    eventId,
    ranges,
    kind: 'quota',
    reason: '',
  })
}
