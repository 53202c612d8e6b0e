import { nationalNumber } from '#shared/base/national-number'
import { personKey } from '#shared/customers/surname'
import type { Order } from '#shared/orders/order'
import { beganUnpaid, keptLines, madeAt } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import type { StoredWish } from '../../keyspace'
import { type DoneStep, wishesAt } from '../selling'
import { editWish } from './edit-list'
import { countOf, endOffer, isLapsed, offerOf, type Parts, refused, waitingAgain } from './parts'

/**
 * Somebody who buys the places that they wait for in another way, such as house seats, waits no longer, unless that sale is voided.
 * An offer that they have not accepted goes to the next in line.
 */
export async function noteBought(parts: Parts, { order }: DoneStep): Promise<void> {
  if (!order.buyer && !order.customerPhone) return
  const wishes = [...new Set(order.lines.map(line => line.eventId))].flatMap(eventId =>
    wishesAt(parts.replica.state, eventId),
  )
  if (order.status === 'void' && !isOffer(order))
    for (const wish of wishes) if (wish.orderId === order.orderId) await moveOn(parts, order, wish, undefined)
  if (!hasValidTickets(order)) return
  const earlier = wishes.filter(({ at, orderId }) => at <= madeAt(order) && orderId !== order.orderId)
  for (const wish of await ofItsGuest(parts, order, earlier)) {
    const offer = await offerOf(parts, wish)
    const isEnough =
      keptLines(order).filter(line => line.eventId === wish.eventId).length >= countOf(wish, offer)
    const isUnanswered = offer?.status === 'reserved' && wish.call !== 'coming' && offer.payments.length === 0
    if (!isEnough || (offer && !isUnanswered && !isLapsed(wish, offer))) continue
    // If the till stops between these steps, the offer runs out like any reservation.
    await moveOn(parts, order, wish, order.orderId)
    if (offer && isUnanswered)
      await endOffer(parts, { username: order.seller, name: order.sellerName }, offer)
  }
}

/** The list reserves in its till's name. Whoever gives such places back has had their turn. */
const isOffer = (order: Order) => order.seller === order.terminalId && beganUnpaid(order)

/** Gives a wish another order, or none, unless it has got one meanwhile. */
const moveOn = (parts: Parts, { seller }: Order, seen: StoredWish, orderId: string | undefined) =>
  editWish(parts, { username: seller }, { eventId: seen.eventId, username: seen.username }, async wish => {
    if (!wish || wish.orderId !== seen.orderId) throw refused('changed')
    return {
      wish: { ...wish, ...waitingAgain, orderId },
      action: 'wish-changed',
      detail: { turn: wish.turn },
    }
  })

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
