import { nationalNumber } from '#shared/base/national-number'
import { personKey } from '#shared/customers/surname'
import type { Order } from '#shared/orders/order'
import { isCollected, keptLines, madeAt } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import type { StoredWish } from '../../keyspace'
import { type DoneStep, wishesAt } from '../selling'
import { editWish } from './edit-list'
import { type Parts, refused } from './parts'

/** Somebody who buys the places that they wait for in another way, such as house seats, waits no longer, unless that sale is voided. */
export async function noteBought(parts: Parts, { order }: DoneStep): Promise<void> {
  const { orderId } = order
  const isUndone = order.status === 'void' && !isCollected(order)
  if (!(order.buyer || order.customerPhone) || !(isUndone || hasValidTickets(order))) return
  const isMet = ({ orderId, at, eventId, count }: StoredWish) =>
    !orderId &&
    at <= madeAt(order) &&
    keptLines(order).filter(line => line.eventId === eventId).length >= count
  const changes = (wish: StoredWish | undefined): wish is StoredWish =>
    wish !== undefined && (isUndone ? wish.orderId === orderId : isMet(wish))
  const wishes = [...new Set(order.lines.map(line => line.eventId))]
    .flatMap(eventId => wishesAt(parts.replica.state, eventId))
    .filter(changes)
  for (const { eventId, username } of isUndone ? wishes : await ofItsGuest(parts, order, wishes))
    await editWish(parts, { username: order.seller }, { eventId, username }, async wish => {
      if (!changes(wish)) throw refused('changed')
      return {
        wish: { ...wish, orderId: isUndone ? undefined : orderId },
        action: 'wish-changed',
        detail: { turn: wish.turn },
      }
    })
}

/** An order without a customer's record is that of whoever has its name and its telephone number. */
async function ofItsGuest({ customers }: Parts, order: Order, wishes: readonly StoredWish[]) {
  const { buyer, customerName = '', customerPhone = '' } = order
  if (buyer || wishes.length === 0) return wishes.filter(({ username }) => username === buyer)
  const people = await customers.named(wishes.map(({ username }) => username))
  return wishes.filter(wish => {
    const { name = '', phone } = people.get(wish.username) ?? {}
    const hasNumber = [wish.phone, phone].some(
      own => own && nationalNumber(own) === nationalNumber(customerPhone),
    )
    return hasNumber && personKey(name) === personKey(customerName)
  })
}
