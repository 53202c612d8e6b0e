import { nationalNumber } from '#shared/base/national-number'
import { personKey } from '#shared/customers/surname'
import type { Order } from '#shared/orders/order'
import { beganUnpaid, keptLines, madeAt } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import type { WaitingListEntry } from '../../data/keyspace'
import { type DoneStep, waitingListAt } from '../selling'
import { editEntry } from './edit-list'
import {
  countOf,
  endOffer,
  isLapsed,
  offerOf,
  refused,
  type WaitingListDependencies,
  waitingAgain,
} from './parts'

/**
 * A customer stops waiting if they get the places some other way, such as from house seats. They wait again if that sale
 * is voided. Any offer that they have not accepted goes to the next in line.
 */
export async function noteBought(parts: WaitingListDependencies, { order }: DoneStep): Promise<void> {
  if (!order.buyer && !order.customerPhone) return
  const entries = [...new Set(order.lines.map(line => line.eventId))].flatMap(eventId =>
    waitingListAt(parts.replica.state, eventId),
  )
  if (order.status === 'void' && !isOffer(order))
    for (const entry of entries)
      if (entry.orderId === order.orderId) await moveOn(parts, order, entry, undefined)
  if (!hasValidTickets(order)) return
  const earlier = entries.filter(({ at, orderId }) => at <= madeAt(order) && orderId !== order.orderId)
  for (const entry of await ofItsGuest(parts, order, earlier)) {
    const offer = await offerOf(parts, entry)
    const isEnough =
      keptLines(order).filter(line => line.eventId === entry.eventId).length >= countOf(entry, offer)
    const isUnanswered =
      offer?.status === 'reserved' && entry.call !== 'coming' && offer.payments.length === 0
    if (!isEnough || (offer && !isUnanswered && !isLapsed(entry, offer))) continue
    // If the till stops between these steps, the offer expires like any reservation.
    await moveOn(parts, order, entry, order.orderId)
    if (offer && isUnanswered)
      await endOffer(parts, { username: order.seller, name: order.sellerName }, offer)
  }
}

/** Offers are reserved in the till's name. A customer who returns such places has had their turn. */
const isOffer = (order: Order) => order.seller === order.terminalId && beganUnpaid(order)

/** Sets or clears an entry's order, unless the entry has been given another order in the meantime. */
const moveOn = (
  parts: WaitingListDependencies,
  { seller }: Order,
  seen: WaitingListEntry,
  orderId: string | undefined,
) =>
  editEntry(parts, { username: seller }, { eventId: seen.eventId, username: seen.username }, async entry => {
    if (!entry || entry.orderId !== seen.orderId) throw refused('changed')
    return {
      entry: { ...entry, ...waitingAgain, orderId },
      action: 'wish-changed',
      detail: { turn: entry.turn },
    }
  })

/** An order without a customer record is matched by name and telephone number. */
async function ofItsGuest(
  { customers }: WaitingListDependencies,
  order: Order,
  entries: readonly WaitingListEntry[],
) {
  const { buyer, customerName = '', customerPhone = '' } = order
  if (buyer || entries.length === 0) return entries.filter(({ username }) => username === buyer)
  const people = await customers.named(entries.map(({ username }) => username))
  return entries.filter(entry => {
    const { name = '', phone } = people.get(entry.username) ?? {}
    const hasNumber = [entry.phone, phone].some(
      number => number && nationalNumber(number) === nationalNumber(customerPhone),
    )
    return hasNumber && personKey(name) === personKey(customerName)
  })
}
