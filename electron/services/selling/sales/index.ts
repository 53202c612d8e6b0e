import { Refusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import { listedOrder } from '#shared/door/listed-order'
import { requirePricesMet } from '#shared/events/price-terms'
import { type Order, type Place, ticketsMinor } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { placeId } from '#shared/orders/ticket-id'
import { channelOf } from '#shared/selling/charges'
import type { SaleReceipt } from '#shared/selling/contract'
import { compsIn } from '#shared/users/approvals'
import { formatVersions } from '../../../data/keyspace'
import { instantOf } from '../../../platform/clock'
import { raiseFor } from '../../../terminal/raise-format-version'
import { requireUnlocked } from '../../../terminal/require-unlocked'
import { requireAhead } from '../changes/reservations'
import { type CollectionTender, requirePaid } from '../changes/tenders'
import { discounted } from '../changes/vouchers'
import { summaryOfSale } from '../journal/sale-summaries'
import { type Approved, approvalOf } from '../seller'
import { createSellAtOnce } from './at-once'
import { goodsOf } from './goods'
import { createOrderMaker } from './make-order'
import { type ManualTicketSale, sellManualTicket } from './manual-ticket'
import { actionOf, commitTxn, type Making, numbered, type SaleDetails } from './order-transactions'
import { priced, type SalesOptions, saleOf, spend, termsOf } from './sale'
import { splitReservation } from './split-reservation'

/**
 * Turns places into orders.
 * @throws Refusal `APPROVAL_NEEDED` for comps without supervisor approval, `PRICE_NOT_MET` for too few tickets at a price
 */
export interface SalesService
  extends Service<
      'selling',
      'commit' | 'quote' | 'reserve' | 'invoice' | 'beginPayment' | 'sellAtOnce' | 'sellGoods',
      Approved
    >,
    Service<'orders', 'splitReservation', Approved> {
  /** Sells a basket that was paid for elsewhere, possibly by transfer. */
  commitPaid(
    by: Approved,
    input: Omit<Input<'selling', 'commit'>, 'payments'> & { payments: readonly CollectionTender[] },
  ): Promise<SaleReceipt>
  /** Turns a basket of free tickets into an order for a guest who is not present. Nothing is printed. */
  giveToGuest(
    by: Approved,
    input: { basketId: string; orderId: string; name: string; host: string },
  ): Promise<SaleReceipt>
  /** Records the sale of a manual ticket. */
  sellManualTicket(seller: Approved, sale: ManualTicketSale): Promise<SaleReceipt>
  /** Determines a sale's final outcome. Returns the order, or undefined if the order can never be created. */
  settle(orderId: string): Promise<SaleReceipt | undefined>
}

export function createSales(options: SalesOptions): SalesService {
  const { connection, baskets, clock } = options
  const orders = createOrderMaker(options)
  const sellAtOnce = createSellAtOnce(options, orders)

  const made = (order: Order) => {
    options.onMade(order)
    return receiptOf(order)
  }

  /** Reads everything that an order needs besides tickets, and validates its payments. Runs again if any key it read changes. */
  const besides = async (
    seller: Approved,
    input: Pick<Input<'selling', 'commit'>, 'orderId' | 'vouchers' | 'goods' | 'buyer' | 'isByPhone'>,
    { lines, currency, making }: Pick<SaleDetails, 'lines' | 'currency' | 'making'>,
  ) => {
    const { orderId, vouchers = [], goods: wanted } = input
    const terms = await termsOf(options, seller, input)
    const { discounts, others } = await discounted(connection, vouchers, lines, options.clock.now())
    const { goods, others: gifts = [] } = wanted
      ? await goodsOf(options, wanted, { orderId, currency, isPaid: making.status === 'sold' })
      : {}
    const { charges, totalMinor } = priced(options, { ...terms, currency, lines, discounts, goods })
    if (making.status !== 'reserved') requirePaid(making.payments, totalMinor, currency)
    const spent = await spend(options, making, currency)
    return { ...terms, discounts, goods, charges, others: [...others, ...gifts, ...spent] }
  }

  /** Creates the order for a basket. The request is refused if the order already exists for a different basket. */
  const makeOrderOf = (
    seller: Approved,
    input: Omit<Input<'selling', 'commit'>, 'payments'>,
    making: Making,
  ): Promise<SaleReceipt> => {
    const { basketId, orderId, buyer, language, collector } = input
    return orders
      .once(
        orderId,
        () =>
          baskets.withBasket(basketId, async basket => {
            // A retry may come after the deadline, so this is checked only if the order does not exist yet.
            if (making.status === 'reserved')
              requireAhead('until' in making ? making.until : making.invoice.dueAt, clock.now())
            const { lines, currency, openedAt: startedAt } = basket.stored
            requirePricesMet(lines)
            const what = { lines, currency, startedAt, buyer, language, collector, making }
            let beside = await besides(seller, input, what)
            if (seller.recordGuest) {
              // Refuse unapproved comps before creating the customer's record.
              approvalOf(seller, actionOf(making), { comps: compsIn(lines) })
              what.buyer = await seller.recordGuest()
            }
            const order = await orders.make(orderId, () => ({
              deal: summaryOfSale(lines, what),
              async plan(page) {
                const sale = saleOf(options, seller, orderId, { ...what, ...beside })
                const also = await seller.alsoWrite?.(numbered(sale, page.sequences).order)
                return commitTxn(options, page, { ...sale, also }, basket)
              },
              async refused([basketKv]) {
                // The order and the sequences are unchanged. If the basket has changed, no copy of this attempt can still
                // succeed.
                if ((basketKv?.modRevision ?? 0) !== basket.modRevision)
                  return { refusal: baskets.adopt(basket, basketKv), copiesAreDead: true }
                beside = await besides(seller, input, what)
                return undefined
              },
            }))
            if (!isOf(order, lines)) throw new Refusal('ORDER_EXISTS', { orderId, number: order.number })
            baskets.ended(basket, 'sold')
            return order
          }),
        order => {
          const basket = baskets.get(basketId)
          return basket === undefined || isOf(order, basket.stored.lines)
        },
      )
      .then(made)
  }

  const commit: SalesService['commitPaid'] = (seller, input) =>
    makeOrderOf(seller, input, { status: 'sold', payments: input.payments })

  const sellGoods: SalesService['sellGoods'] = (seller, input) => {
    const { orderId, currency, buyer, language, payments, goods } = input
    const what = {
      lines: [],
      currency,
      startedAt: instantOf(clock),
      buyer,
      language,
      making: paying(payments),
    }
    const make = async () => {
      let beside = await besides(seller, input, what)
      return orders.make(orderId, () => ({
        deal: summaryOfSale([], what),
        plan: page => commitTxn(options, page, saleOf(options, seller, orderId, { ...what, ...beside })),
        async refused() {
          beside = await besides(seller, input, what)
          return undefined
        },
      }))
    }
    return orders
      .once(orderId, make, order => ticketsMinor(order.goods ?? []) === ticketsMinor(goods))
      .then(made)
  }

  return {
    quote: ({ basketId, vouchers }) =>
      baskets.withBasket(basketId, async ({ stored: { lines, currency, seller } }) => {
        for (const code of vouchers) requireUnlocked(options.replica.state, 'voucher', code)
        const { discounts } = await discounted(connection, vouchers, lines, options.clock.now())
        const { fees, taxes, totalMinor } = priced(options, {
          currency,
          lines,
          discounts,
          channel: channelOf(seller),
        })
        return { discounts, fees, taxes, totalMinor }
      }),
    commit,
    commitPaid: commit,
    giveToGuest: (by, { name, host, ...ids }) =>
      makeOrderOf(by, ids, {
        status: 'sold',
        payments: [{ method: 'cash', amountMinor: 0, tenderedMinor: 0 }],
        guest: { customerName: name, guestOf: host, isForCollection: true },
      }),
    beginPayment: (seller, input) => makeOrderOf(seller, input, paying(input.payments)),
    reserve(seller, input) {
      const { until, customerName, customerPhone } = input
      return makeOrderOf(seller, input, { status: 'reserved', until, customerName, customerPhone })
    },
    async invoice(seller, input) {
      const { to, dueAt } = input
      // An older till would print the invoice without these parts.
      if ((to.street2 || to.state) && !(await raiseFor(options, seller, formatVersions.entries)))
        throw new Refusal('HOUSE_NOT_RAISED', {})
      return makeOrderOf(seller, input, { status: 'reserved', invoice: { dueAt, buyer: to } })
    },

    sellAtOnce: (seller, input) => sellAtOnce(seller, input).then(made),
    sellGoods,
    sellManualTicket: (seller, sale) => sellManualTicket(options, orders, seller, sale).then(made),
    splitReservation: (seller, input) =>
      splitReservation(options, orders, seller, input).then(order => made(order).order),

    settle: async orderId => {
      const order = await orders.settle(orderId)
      return order && receiptOf(order)
    },
  }
}

/** Without a card there is no device to wait for. */
const paying = (payments: readonly CollectionTender[]): Making => ({
  status: payments.some(({ method }) => method === 'card') ? 'paying' : 'sold',
  payments,
})

/** Whether an order was created with these tickets, regardless of later exchanges, cancellations, swaps or moves. */
function isOf(order: Order, lines: readonly Place[]): boolean {
  const listed = [
    ...order.lines,
    ...(order.exchanges ?? []).flatMap(({ from }) => from),
    ...(order.cancelled ?? []).flatMap(cancelled => cancelled.lines),
  ]
  const unlisted = lines.filter(line => !listed.some(other => isSamePlace(other, line)))
  if (unlisted.length === 0) return true
  // After a swap or a move, only a ticket's id still names its first place.
  const { tickets } = listedOrder(order, undefined)
  return unlisted.every(line =>
    tickets.some(({ eventId, ticketId }) => eventId === line.eventId && ticketId === placeId(line)),
  )
}

/** The result shown to the cashier: the order, and the change to give. */
export function receiptOf(order: Order): SaleReceipt {
  const changeMinor = order.payments.reduce(
    (sum, p) => sum + (p.tenderedMinor ?? p.amountMinor) - p.amountMinor,
    0,
  )
  return { order, changeMinor }
}
