import { type ApiKey, actorOf } from '#shared/api/api-keys'
import type { ApiInput } from '#shared/api/http/index'
import type { ApiHold, NewOrder, salesOperations, WantedTickets } from '#shared/api/http/sales'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { changeHold, extendHold, hold, readHold, release } from '../../../services/api/holds'
import { readPosition } from '../../../services/api/order-lists'
import { stepsOn } from '../../../services/api/order-steps'
import { makeOrder } from '../../../services/api/orders'
import { maySee, orderFor } from '../../../services/api/own-orders'
import { shownOrder } from '../../../services/api/shown-order'
import type { OrderIndexEntry } from '../../../services/orders'
import { readOrder } from '../../../services/orders/read'
import { subscribe } from '../../../services/payments/online-payment'
import { type Unattended, usableVouchers } from '../../../services/selling'
import { onceSwitchedOn } from '../../../services/settings'
import { found } from '../../../terminal/edit-record'
import type { ApiCall, ApiHandlers } from './serving'

export const sales: ApiHandlers<typeof salesOperations> = (
  services,
  { sessions, orderLists, withinShare, heldEvents },
) => {
  const { connection, replica, unattended, orders, accounts, customers, paper } = services
  const shownTo = (key: ApiKey) => (order: Order) => shownOrder(services, key, order)
  const shownPage = async <Page extends { orders: Order[] }>(
    key: ApiKey,
    { orders: rows, ...page }: Page,
  ) => ({
    ...page,
    orders: await Promise.all(rows.map(shownTo(key))),
  })

  /** Returns functions that check whether the session's customer bought an order, and whether they are allowed to see it. */
  async function customerOf(key: ApiKey, session: string) {
    const username = await sessions.whose(key, session)
    const usernames = await customers.usernamesOf(username)
    const hasBought = ({ buyer }: Pick<Order, 'buyer'>) => usernames.some(one => one === buyer)
    return { hasBought, sees: await accounts.sightOf(username) }
  }

  /** @throws Refusal `NOT_FOUND` if the order does not exist, or belongs to neither this key nor the session's customer */
  async function own(key: ApiKey, { orderId, session }: ApiInput<'getOrder'>): Promise<Order> {
    const isCustomers = async (order: Order) => {
      if (session === undefined) return false
      const { hasBought, sees } = await customerOf(key, session)
      return hasBought(order) && sees(order)
    }
    return found(await orderFor(services, key, orderId, isCustomers), 'order', orderId)
  }
  const steps = async (which: ApiInput<'getOrder'>, call: ApiCall) =>
    stepsOn(await unattended(), call, await own(call.key, which))

  /** The venue's latest orders are at the ends of the tills' audit trails, so they need no index. */
  async function latest(after: string | undefined) {
    if (after) readPosition(after, /^[\w.-]+=\d+( [\w.-]+=\d+)*$/)
    const { rows, next } = await orders.find({ of: { by: 'recent', at: 'all' }, after: after || undefined })
    return { orders: await Promise.all(rows.map(({ orderId }) => readOrder(connection, orderId))), next }
  }

  /** @throws Refusal `NOT_FOUND` for a user who is not a customer or has been erased */
  async function buyerOf(key: ApiKey, { guest, language, session, customerId }: NewOrder) {
    // Use a fresh id. A shop knows the id of its call, which must not reveal whether a customer was created.
    if (guest) return customers.forGuest(actorOf(key), { ...guest, language, username: newId() })
    const username = session === undefined ? customerId : await sessions.whose(key, session)
    return username && (await customers.profile(username)).username
  }

  /** The vouchers are checked before `act`, so that a wrong code leaves the hold as it was. */
  async function withVouchers(
    key: ApiKey,
    { vouchers: codes, holdId, tickets }: ApiInput<'getHold'> & { tickets?: WantedTickets },
    act?: (terminal: Unattended) => Promise<ApiHold>,
  ): Promise<ApiHold> {
    const lines = tickets ?? readHold(replica.state, key, holdId).tickets
    const vouchers = codes && (await usableVouchers(connection, codes, lines, services.clock.now()))
    const held = act && heldEvents.note(key, await act(await unattended()))
    return held && !vouchers ? held : readHold(replica.state, key, holdId, vouchers)
  }

  async function withConsent(order: Order, by: ApiKey, isGiven: boolean | undefined) {
    if (isGiven) await subscribe(services, order, actorOf(by))
    return shownOrder(services, by, order)
  }

  return {
    createHold(wanted, { key, callId }) {
      const request = { ...wanted, holdId: callId }
      return withVouchers(key, request, till =>
        withinShare(till, key, request, () => hold(till, key, request)),
      )
    },
    getHold: (request, { key }) => withVouchers(key, request),
    changeHold: (request, { key }) =>
      withVouchers(key, request, till =>
        withinShare(till, key, request, () => changeHold(till, key, request)),
      ),
    extendHold: (request, { key }) =>
      withVouchers(key, request, till => extendHold(till, key, request.holdId)),
    async releaseHold({ holdId }, { key }) {
      await release(await unattended(), key, holdId)
      return {}
    },

    async createOrder(request, call) {
      const buyer = () => buyerOf(call.key, request)
      const make = async () =>
        makeOrder(await unattended(), call.key, call, { ...request, buyer, withinShare })
      const order = await (request.donationMinor
        ? onceSwitchedOn(services.settings, make)(actorOf(call.key), {})
        : make())
      return withConsent(order, call.key, request.wantsNewsletter)
    },
    async listOrders({ eventId, number, after }, { key }) {
      if (key.task === 'read-sales' && !eventId && !number) return shownPage(key, await latest(after))
      if (eventId) found(replica.state.inventories.get(eventId)?.event, 'event', eventId)
      const fits = (entry: OrderIndexEntry) =>
        maySee(key, entry.shops) &&
        (!eventId || entry.eventIds.includes(eventId)) &&
        (!number || entry.number.toUpperCase() === number.toUpperCase())
      return shownPage(key, await orderLists.newestFirst(fits, after))
    },
    listOrderChanges: async ({ after }, { key }) => shownPage(key, await orderLists.changed(key, after)),
    async listMyOrders({ session, after }, { key }) {
      const { hasBought, sees } = await customerOf(key, session)
      const page = await orderLists.newestFirst(hasBought, after)
      return shownPage(key, { ...page, orders: page.orders.filter(sees) })
    },
    getOrder: (which, { key }) => own(key, which).then(shownTo(key)),
    cancelOrder: async (which, call) => (await steps(which, call)).cancel().then(shownTo(call.key)),
    giveUpTickets: async (request, call) =>
      (await steps(request, call)).giveUp(request).then(shownTo(call.key)),

    createPayment: async (request, call) =>
      withConsent(await (await steps(request, call)).pay(request), call.key, request.wantsNewsletter),
    listPayments: (which, { key }) => own(key, which).then(shownTo(key)),
    createRefund: async (request, call) =>
      (await steps(request, call)).payBack(request).then(shownTo(call.key)),

    mailOrder: async (request, call) => (await steps(request, call)).mail(request),
    listTickets: async (which, { key }) => ({ tickets: paper.codedTickets(await own(key, which)) }),
    async getTicketsPdf(which, { key }) {
      const { orderId } = await own(key, which)
      const { fileName, base64 } = await paper.pdf({ orderId, what: 'tickets' })
      return new File([Buffer.from(base64, 'base64')], fileName, { type: 'application/pdf' })
    },
  }
}
