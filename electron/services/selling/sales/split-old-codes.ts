import type { Order } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Op } from '../../../cluster/model'
import { put, remove } from '../../../cluster/txn'
import { keyspace, oldCodePrefix } from '../../../keyspace'

/** When an imported reservation is split, each old barcode goes with its ticket. Its old number finds both parts. */
export function withOldCodes<Goes extends Pick<Order, 'lines'>>(
  { orderId, elsewhere }: Order,
  stays: Order,
  goes: Goes,
  newOrderId: string,
): { stays: Order; goes: Goes & Pick<Order, 'elsewhere'>; reindexed: Op[] } {
  if (!elsewhere) return { stays, goes, reindexed: [] }
  const going = elsewhere.tickets.filter(
    own => !own.isCancelled && goes.lines.some(line => isSamePlace(line, own)),
  )
  // The old order goes on listing them, so that a later file does not bring them again.
  const tickets = elsewhere.tickets.map(own =>
    going.includes(own) ? { ...own, code: undefined, isSplitOff: true } : own,
  )
  const prefixesOf = (those: typeof tickets) =>
    new Set(
      [elsewhere.number, ...those.map(own => own.code)].flatMap(text => (text ? oldCodePrefix(text) : [])),
    )
  const [prefixes, left] = [prefixesOf(going), prefixesOf(tickets)]
  return {
    stays: { ...stays, elsewhere: { ...elsewhere, tickets } },
    goes: {
      ...goes,
      elsewhere: { number: elsewhere.number, tickets: going.map(({ formerCodes: _, ...own }) => own) },
    },
    reindexed: [...prefixes].flatMap(prefix => [
      put(prefix + newOrderId, keyspace.oldCode.encode({})),
      ...(left.has(prefix) ? [] : [remove(prefix + orderId)]),
    ]),
  }
}
