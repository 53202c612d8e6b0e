import { comingIn } from '#shared/audience/coming'
import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { hasValidTickets } from '#shared/orders/order-states'
import { sum } from '#shared/orders/worth'
import type { ShopOutput } from '#shared/shop/contract'
import { shopSeller } from '#shared/shop/seller'
import { settingOf } from '../../data/replica'
import { shownOrder, withDoorCodes } from '../audience'
import { addressOfOrder, orderMailFor } from '../mail'
import { orderIdOfToken, readOrder } from '../orders'
import type { SellingService } from '../selling'
import { type Caller, type ShopParts, sellerOf } from './parts'
import { createTries } from './tries'

const hourMs = 3_600_000
const ordersResentAtMost = 5

/** What customers can do with their orders. The signed token in an order's link is the only proof needed. */
export function createOrderPages(parts: ShopParts, selling: SellingService) {
  const { connection, replica, clock, customers, checkouts, paper, log } = parts
  /** Stripe limits reads, so a page that keeps asking gets the stored state. */
  const checks = createTries(clock, 5, 10_000)
  const pdfs = createTries(clock, 10, 10 * 60_000)
  const resends = {
    ofAddress: createTries(clock, 20, hourMs),
    ofRecipient: createTries(clock, 3, 24 * hourMs),
    /** Mail providers limit sending, and new tickets must not be held up. */
    ofVenue: createTries(clock, 60, hourMs),
  }

  /** A forged token and a missing order get the same refusal. */
  async function read(token: string): Promise<Order> {
    const orderId = orderIdOfToken(parts, token)
    if (!orderId) throw new Refusal('NOT_FOUND', { what: 'order', id: '' })
    return readOrder(connection, orderId)
  }

  async function shown(order: Order, isChecked = true): Promise<ShopOutput<'order'>> {
    const { status, payments } = order
    const request = status === 'reserved' ? await checkouts.requestOf(order.orderId) : undefined
    const payUrl = request?.url
    const gifts = payments.filter(one => one.method === 'gift' && one.status === 'captured')
    const wasPaid = payments.some(one => one.status === 'captured' && !one.isDeposit)
    const payment =
      status === 'paying' || (payUrl && !isChecked)
        ? 'confirming'
        : payUrl
          ? 'unpaid'
          : wasPaid
            ? 'paid'
            : 'not-paid'
    return {
      ...withDoorCodes(parts, order, shownOrder(parts, order)),
      payment,
      payUrl: payment === 'unpaid' ? payUrl : undefined,
      giftMinor: request?.checkout?.giftMinor ?? sum(gifts.map(({ amountMinor }) => amountMinor)),
      isEmailed: settingOf(replica.state, 'mail') !== undefined,
    }
  }

  /** @returns false if Stripe could not be asked. The background job then finishes the payment. */
  async function check({ orderId }: Order): Promise<boolean> {
    try {
      checks.take(orderId)
      await checkouts.check(orderId)
      return true
    } catch (error) {
      if (!isRefusal(error)) throw error
      return false
    }
  }

  async function release(orderId: string): Promise<void> {
    await checkouts.end(orderId)
    const step = { orderId, operationId: `let-go.${orderId}`, why: 'let-go' } as const
    // An order that staff have taken a deposit for is no longer the customer's to release.
    const { status, payments } = await readOrder(connection, orderId)
    if (status === 'reserved' && !payments.some(one => one.status === 'captured'))
      await selling.releaseReservation(sellerOf(parts), step)
  }

  async function resend(email: string): Promise<void> {
    const username = await customers.knownAt(email)
    const orders = username ? await customers.orders(username) : []
    const coming = orders.filter(
      order => hasValidTickets(order) && comingIn(shownOrder(parts, order)).length > 0,
    )
    for (const order of coming.slice(0, ordersResentAtMost)) {
      // The box office may have sent this order to someone else.
      if ((await addressOfOrder(parts, order))?.toLowerCase() !== email.toLowerCase()) continue
      resends.ofVenue.take('')
      await connection.txn({ compare: [], success: await orderMailFor(parts, order, newId()) })
    }
  }

  return {
    async order(token: string) {
      const order = await read(token)
      if (order.status !== 'reserved' && order.status !== 'paying') return shown(order)
      const isChecked = await check(order)
      return shown(await read(token), isChecked)
    },

    async release(token: string) {
      const { orderId, seller } = await read(token)
      if (seller === shopSeller)
        await release(orderId).catch((error: unknown) => {
          // Staff or another till are changing the order, so the customer is shown what has become of it.
          if (!isRefusal(error, 'ORDER_IS') && !isRefusal(error, 'EDITED_MEANWHILE')) throw error
        })
      return shown(await read(token))
    },

    async ticketsPdf(token: string) {
      const order = await read(token)
      if (!hasValidTickets(order)) throw new Refusal('NOT_FOUND', { what: 'order', id: '' })
      pdfs.take(order.orderId)
      return paper.pdf({ orderId: order.orderId, what: 'tickets' })
    },

    /** The search runs after the response, so that not even its duration reveals whether the address is known. */
    sendAgain({ address }: Caller, email: string): void {
      resends.ofAddress.take(address)
      resends.ofRecipient.take(email.toLowerCase())
      resends.ofVenue.take('')()
      resend(email).catch((err: unknown) =>
        log.warn({ 'event.action': 'mail-not-queued', err }, 'could not send a customer’s tickets again'),
      )
    },
  }
}
