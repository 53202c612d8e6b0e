import type { SaleReceipt } from '#shared/contract/selling'
import type { Input, Service } from '#shared/contract/service'
import { charged } from '#shared/domain/charges'
import type { Order, Place, TicketLine } from '#shared/domain/order'
import { isSamePlace, owedMinor, type Priced } from '#shared/domain/order-rules'
import { compsIn } from '#shared/domain/yes'
import { isRefusal, Refusal } from '#shared/errors/refusals'
import { maxOps } from '../../../cluster/txn'
import { houseCharges } from '../../../replica'
import { instantOf } from '../../clock'
import type { TerminalParts } from '../../uses'
import type { OpenBaskets } from '../baskets/open-baskets'
import { giftsSpent } from '../changes/gifts'
import type { Other } from '../changes/order-step'
import { requireAhead } from '../changes/reservations'
import { requirePaid, type Tender } from '../changes/tenders'
import { discounted } from '../changes/vouchers'
import type { Journal } from '../journal'
import { dealOfSale } from '../journal/deals'
import { createSpread } from '../places/best'
import { choose } from '../places/choose'
import { takenPlaces } from '../places/conflicts'
import { isPictureWhole } from '../places/sold-out'
import { type Approved, approvalOf } from '../seller'
import { houseClockMs } from '../time/house-clock'
import { createOrderMaker } from './make-order'
import { actionOf, commitTxn, type Making, type Sale, sellAtOnceTxn } from './order-transactions'

/** How often a house that seems sold out is looked at anew. */
const soldOutTries = 8

/** Turning places into orders. Tickets that are given away take a yes: @throws Refusal `APPROVAL_NEEDED` */
export interface Sales
  extends Service<
    'selling',
    'commit' | 'quote' | 'reserve' | 'invoice' | 'beginPayment' | 'sellAtOnce',
    Approved
  > {
  /** What became of an order, as a certainty: the order, or undefined once it can never be made. */
  settle(orderId: string): Promise<SaleReceipt | undefined>
}

interface SalesOptions extends TerminalParts {
  journal: Journal
  baskets: OpenBaskets
  random: () => number
  /** Called before an order is made. @throws ClusterFailure when none may be yet */
  requireSettled(): void
  onMade(order: Order): void
}

export function createSales(options: SalesOptions): Sales {
  const { connection, replica, terminalId, clock, book, baskets, random } = options
  const orders = createOrderMaker(options)
  const spread = createSpread()
  /** A till whose clock is off sells what the others do, for as long as they do. */
  const houseNow = () => houseClockMs(replica.state.presences, clock.now())

  const made = (order: Order) => {
    options.onMade(order)
    return receiptOf(order)
  }

  const saleOf = (
    seller: Approved,
    orderId: string,
    what: Pick<
      Sale,
      'lines' | 'currency' | 'startedAt' | 'buyer' | 'making' | 'discounts' | 'charges' | 'others'
    >,
  ): Sale => ({
    orderId,
    terminalId,
    seller: seller.username,
    sellerName: seller.name,
    at: instantOf(clock),
    ...approvalOf(seller, actionOf(what.making), { comps: compsIn(what.lines) }),
    ...what,
  })

  /** What these tickets cost with what the house puts on them now. */
  const priced = (tickets: Priced & { currency: string }) => {
    const charges = houseCharges(replica.state)
    const { fees, taxes } = charged(tickets, charges)
    return { charges, fees, taxes, totalMinor: owedMinor({ ...tickets, fees }) }
  }

  /** A gift card beside a device's payment is taken at once: nobody else spends it until the device's last word. */
  const spend = (making: Making, currency: string) =>
    making.status === 'reserved' ? Promise.resolve([]) : giftsSpent(connection, making.payments, currency)

  /** Makes the order of a basket. The same order asked for with another basket is refused: it was made already. */
  const makeOrderOf = (
    seller: Approved,
    {
      basketId,
      orderId,
      buyer,
      vouchers = [],
    }: Pick<Input<'selling', 'commit'>, 'basketId' | 'orderId' | 'buyer' | 'vouchers'>,
    making: Making,
  ): Promise<SaleReceipt> =>
    orders
      .once(
        orderId,
        () =>
          baskets.withBasket(basketId, async basket => {
            const { lines, currency, openedAt: startedAt } = basket.stored
            const what = { lines, currency, startedAt, buyer, making }
            const besides = async () => {
              const { discounts, others } = await discounted(connection, vouchers, lines, houseNow())
              const { charges, totalMinor } = priced({ currency, lines, discounts })
              if (making.status !== 'reserved') requirePaid(making.payments, totalMinor, currency)
              return { discounts, charges, others: [...others, ...(await spend(making, currency))] }
            }
            let beside = await besides()
            const order = await orders.make(orderId, () => ({
              deal: dealOfSale(lines, what),
              plan: page => commitTxn(book, page, saleOf(seller, orderId, { ...what, ...beside }), basket),
              async refused([basketKv]) {
                // Order and ledger stand as they were. If the basket moved, every copy of this try died with it.
                if ((basketKv?.modRevision ?? 0) !== basket.modRevision)
                  return { refusal: baskets.moved(basket, basketKv), copiesAreDead: true }
                beside = await besides()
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

  return {
    quote: ({ basketId, vouchers }) =>
      baskets.withBasket(basketId, async ({ stored: { lines, currency } }) => {
        const { discounts } = await discounted(connection, vouchers, lines, houseNow())
        const { fees, taxes, totalMinor } = priced({ currency, lines, discounts })
        return { discounts, fees, taxes, totalMinor }
      }),
    commit: (seller, input) => makeOrderOf(seller, input, { status: 'sold', payments: input.payments }),
    beginPayment: (seller, input) => {
      const { payments } = input
      // Without a card there is no device to wait for.
      const status = payments.some(({ method }) => method === 'card') ? 'paying' : 'sold'
      return makeOrderOf(seller, input, { status, payments })
    },
    async reserve(seller, input) {
      requireAhead(input.until, houseNow())
      const { until, customerName } = input
      return makeOrderOf(seller, input, { status: 'reserved', until, customerName })
    },
    async invoice(seller, input) {
      const { to, dueAt } = input
      requireAhead(dueAt, houseNow())
      return makeOrderOf(seller, input, { status: 'reserved', invoice: { dueAt, buyer: to } })
    },

    sellAtOnce: (seller, { orderId, wanted, expectedMinor, payments }) => {
      const startedAt = instantOf(clock)
      const avoid: Place[] = []
      const making: Making = { status: 'sold', payments }
      const tryIt = async () => {
        let others: Other[] | undefined
        return orders.make(orderId, () => {
          const { state } = replica
          const choice = choose(state, wanted, {
            nowMs: houseNow(),
            taken: avoid,
            already: [],
            random,
            few: spread.few,
          })
          const { lines, alternatives, ticketTypes, currency } = choice
          requireOneStep(lines, ticketTypes, payments)
          let asked: readonly TicketLine[] = lines
          const { charges, totalMinor: actualMinor } = priced({ currency, lines, discounts: [] })
          if (actualMinor !== expectedMinor)
            throw new Refusal('PRICE_CHANGED', { expectedMinor, actualMinor, currency })
          requirePaid(payments, actualMinor, currency)
          return {
            deal: dealOfSale(lines, { currency, making }),
            async plan(page) {
              others ??= await spend(making, currency)
              const what = { lines, currency, startedAt, making, discounts: [], charges, others }
              const sale = saleOf(seller, orderId, what)
              const step = sellAtOnceTxn(book, page, sale, alternatives, ticketTypes)
              asked = step.asked
              return {
                ...step,
                made(result) {
                  if (alternatives.length > 1) spread.met(step.taken(result) !== 0)
                  return step.made(result)
                },
              }
            },
            async refused(read, doubtful) {
              const claims = read.slice(ticketTypes.length + (others?.length ?? 0))
              others = undefined
              const taken = takenPlaces(asked, claims)
              if (doubtful || (taken.length > 0 && !choice.random))
                return { refusal: new Refusal('SEAT_TAKEN', { taken }), copiesAreDead: false }
              avoid.push(...taken)
              // A ticket type may have been edited: look at it as it is now before anything is told.
              const edits = read.slice(0, ticketTypes.length).map(type => type?.modRevision ?? 0)
              await replica.reached(Math.max(0, ...edits))
              return undefined
            },
          }
        })
      }
      /** "Sold out" is said only by a picture that has what the cluster counts. */
      const makeIt = async (): Promise<Order> => {
        for (let attempt = 1; ; attempt++) {
          try {
            return await tryIt()
          } catch (error) {
            const isLast = attempt >= soldOutTries
            if (!isRefusal(error, 'SOLD_OUT') || isLast || (await isPictureWhole(options, wanted)))
              throw error
          }
        }
      }
      return orders.once(orderId, makeIt, order => order.totalMinor === expectedMinor).then(made)
    },

    settle: async orderId => {
      const order = await orders.settle(orderId)
      return order && receiptOf(order)
    },
  }
}

/**
 * A sale without a basket compares each of its places, its ticket types and gift cards, the order and the ledger, all in
 * one transaction. What is too much for it can be held first.
 */
function requireOneStep(
  lines: readonly unknown[],
  ticketTypes: readonly unknown[],
  payments: readonly Tender[],
): void {
  const gifts = payments.filter(({ method }) => method === 'gift').length
  const limit = maxOps - 2 - ticketTypes.length - gifts
  if (lines.length > limit) throw new Refusal('LIMIT_EXCEEDED', { name: 'one step', limit })
}

/** Whether an order was made of exactly these tickets, whatever was exchanged for them or cancelled since. */
function isOf(order: Order, lines: readonly Place[]): boolean {
  const made = [
    ...order.lines,
    ...(order.exchanges ?? []).flatMap(({ from }) => from),
    ...(order.cancelled ?? []).flatMap(cancelled => cancelled.lines),
  ]
  return lines.every(line => made.some(other => isSamePlace(other, line)))
}

/** What the cashier is told of an order: what it says, and the change. */
export function receiptOf(order: Order): SaleReceipt {
  const changeMinor = order.payments.reduce(
    (sum, p) => sum + (p.tenderedMinor ?? p.amountMinor) - p.amountMinor,
    0,
  )
  return { order, changeMinor }
}
