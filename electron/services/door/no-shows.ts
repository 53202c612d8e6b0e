import type { NoShow } from '#shared/door/contract'
import { arrivalIn, passagesThatCount } from '#shared/door/entry'
import { listedOrder } from '#shared/door/listed-order'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import type { Orders } from '../orders'
import type { DoorList } from './list'
import { ticketsAt } from './views'

const { entry } = keyspace

/** The customers who paid for a performance but did not attend on any of its days. */
export async function readNoShows(
  { connection, replica, orders }: Uses<'connection' | 'replica'> & { orders: Orders },
  list: DoorList,
  eventId: string,
): Promise<NoShow[]> {
  const event = replica.state.inventories.get(eventId)?.event?.value
  if (!event) return []
  const came = new Set<string>()
  for (const { key, value } of await allUnder(connection, entry.prefix(eventId))) {
    if (!list.isEntryOf(key, event)) continue
    const [, , orderId, ticketId] = entry.parts(key) ?? []
    const decoded = entry.decode(value)
    if (decoded.ok && arrivalIn(passagesThatCount(decoded.value.passages))) came.add(`${orderId} ${ticketId}`)
  }
  return (await orders.partiesAt(eventId)).flatMap(({ order, name, phone }) => {
    const listed = listedOrder(order, name)
    const { orderId, number, isPaid } = listed
    if (!isPaid || list.needsNoScan(listed, event)) return []
    const tickets = ticketsAt(listed, { eventId })
    const seats = tickets.filter(({ ticketId }) => !came.has(`${orderId} ${ticketId}`))
    return seats.length > 0 ? { orderId, number, name, phone, seats, tickets: tickets.length } : []
  })
}
