import { v5 } from 'uuid'
import { comingIn } from '#shared/audience/coming'
import type { CustomerOrder } from '#shared/audience/contract'
import { readableAddress } from '#shared/base/readable-address'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Order } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { settingOf } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { addressOfOrder, sendOrder } from '../mail'
import { shownOrder } from './orders'
import type { KioskDependencies } from './parts'
import { sellerOf } from './seller'
import { slowed } from './slowed'
import type { Visit } from './visit'

export const sendsMail = ({ replica }: KioskDependencies) => settingOf(replica.state, 'mail') !== undefined

/**
 * @param typed an address for this order alone
 * @returns the recipient's address
 * @throws Refusal `NO_MAIL_ADDRESS`, `ORDER_IS`
 */
export async function mail(
  parts: KioskDependencies,
  order: Order,
  occasion: string,
  typed?: string,
): Promise<string> {
  const { orderId } = order
  const address = sendsMail(parts) && (typed ?? (await addressOfOrder(parts, order)))
  if (!address) throw new Refusal('NO_MAIL_ADDRESS', {})
  // The id is derived, so that a page cannot choose it.
  const operationId = v5(`${orderId} ${occasion}`, v5.URL)
  await sendOrder(parts, sellerOf(parts), { orderId, operationId, address: typed })
  return readableAddress(address)
}

/** Emails a new reservation's code if possible. The reservation is valid either way. @returns the address */
export const confirmByMail = (parts: KioskDependencies, order: Order, typed?: string) =>
  mail(parts, order, 'reserved', typed).catch((err: unknown) => {
    if (!isRefusal(err, 'NO_MAIL_ADDRESS'))
      parts.log.warn({ 'event.action': 'mail-not-queued', err }, 'could not email a reservation confirmation')
    return undefined
  })

const nextStartMs = (order: CustomerOrder) =>
  Math.min(Number.MAX_SAFE_INTEGER, ...comingIn(order).map(({ start }) => Date.parse(start)))

/** A phone shows the same tickets that an email would contain. */
export function withDoorCodes(
  { paper }: Pick<KioskDependencies, 'paper'>,
  order: Order,
  shown: CustomerOrder,
): CustomerOrder {
  const coming = hasValidTickets(order) ? comingIn(shown).map(({ eventId }) => eventId) : []
  if (coming.length === 0) return shown
  const coded = paper.codedTickets(order).filter(({ eventId }) => coming.includes(eventId))
  const lines = shown.lines.map(line => ({
    ...line,
    doorCode: coded.find(one => isSamePlace(one, line))?.code,
  }))
  return { ...shown, lines }
}

/** A customer's orders and tickets. @param readOrders reads the orders that the visit's customer is allowed to see */
export function createPurchases(parts: KioskDependencies, visit: Visit, readOrders: () => Promise<Order[]>) {
  function purchase(order: Order) {
    const shown = shownOrder(parts, order)
    return {
      // In the foyer, the next person in the queue could photograph a code.
      ...(visit.origin.at === 'network' ? withDoorCodes(parts, order, shown) : shown),
      canBeMailed: sendsMail(parts) && comingIn(shown).length > 0,
    }
  }

  return {
    purchases: async () => ({
      orders: (await readOrders())
        .filter(({ lines }) => lines.length > 0)
        // A basket whose card was declined is not a purchase.
        .filter(({ status, reservedUntil, invoice }) => status !== 'released' || reservedUntil || invoice)
        .map(purchase)
        .sort((a, b) => nextStartMs(a) - nextStartMs(b)),
    }),

    mailOrder: ({ operationId, number }: Input<'audience', 'mailOrder'>) =>
      visit.inTurn(`mail ${number}`, async () => {
        const order = found(
          (await readOrders()).find(one => one.number === number),
          'order',
          number,
        )
        const how = { of: 'mail', counts: 'all', about: number } as const
        return { mailedTo: await slowed(parts, visit, how, () => mail(parts, order, operationId)) }
      }),
  }
}
