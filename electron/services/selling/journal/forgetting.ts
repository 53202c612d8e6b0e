import type { Uses } from '../../../terminal/uses'
import { erasedAmong, isNamed, withoutErasedNames } from '../../customers'
import { doneIn, type Journal } from '.'

/** Rewrites the journal at `path` without the names of erased customers. */
export async function forgetErased(parts: Uses<'connection' | 'clock'>, journal: Journal, path: string) {
  const among = { usernames: new Set<string>(), orderIds: new Set<string>() }
  for await (const { order } of doneIn(path)) {
    if (!isNamed(order)) continue
    among.orderIds.add(order.orderId)
    if (order.buyer) among.usernames.add(order.buyer)
  }
  const erased = await erasedAmong(parts, among)
  if (erased.orderIds.size + erased.usernames.size > 0)
    await journal.rewriteOrders(order => withoutErasedNames(order, erased))
}
