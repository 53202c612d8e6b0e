import { runsOutAt } from '#shared/orders/deposits'
import type { Place } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import type { SeatOrder } from '#shared/orders/seat-order'
import { claimKey, keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import type { BuyerDirectory } from './find'
import { readOrders } from './read'
import { orderRow } from './rows'

/** The order that has bought or reserved a place, or undefined if there is none. @throws Refusal `UNREADABLE` */
export async function orderOfSeat(
  { connection, buyers }: Uses<'connection'> & { buyers: BuyerDirectory },
  place: Place,
): Promise<SeatOrder | undefined> {
  const kv = await connection.get(claimKey(place))
  const claim = kv && keyspace.claim.read(kv)
  if (claim?.state !== 'sale' && claim?.state !== 'reservation') return undefined
  const order = (await readOrders(connection, [claim.orderId]))[0]?.order
  const ticket = order && keptLines(order).find(line => isSamePlace(line, place))
  if (!ticket) return undefined
  const buyer = order.buyer === undefined ? undefined : (await buyers.named([order.buyer])).get(order.buyer)
  const expiresAt = order.status === 'reserved' ? runsOutAt(order) : undefined
  return { ...orderRow(order, 'seat', buyer), priceName: ticket.priceName, ...(expiresAt && { expiresAt }) }
}
