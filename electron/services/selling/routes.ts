import { cardDeviceOf } from '#shared/cards/card-device'
import { Refusal } from '#shared/contract/refusals'
import { hasOwnMethod } from '#shared/orders/payment-methods'
import type { Released } from '#shared/selling/contract'
import { mayCall } from '#shared/users/roles'
import type { Actor } from '../../terminal/audit-log'
import type { Routes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import { buyerNamed } from '../customers'
import { asFirstPaid, type Orders, readOrder } from '../orders'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { withReaderResults } from './reader-results'
import type { SellingService } from './service'

type SellingRouteDependencies = Uses<'connection' | 'replica' | 'terminalId'> & {
  selling: SellingService
  orders: Orders
  settings: SettingsService
}

/** These feeds never resume. A page that reconnects starts from a snapshot, since its old countdowns are useless. */
export function sellingRoutes(
  parts: SellingRouteDependencies,
): Routes<'selling' | 'baskets' | 'blocks' | 'orders'> {
  const { orders, settings, connection } = parts
  const selling = withOwnMethods(settings, withReaderResults(connection, parts.selling))
  const { baskets, blocks, view } = selling
  return {
    selling: {
      ...selling,
      commit: withCollector(settings, withGoods(settings, selling.commit)),
      reserve: withGoods(settings, selling.reserve),
      invoice: withGoods(settings, selling.invoice),
      beginPayment: withCollector(settings, withGoods(settings, selling.beginPayment)),
      sellGoods: withGoods(settings, selling.sellGoods),
      baskets: (_, signal) => selling.till.follow(undefined, signal),
      async hold(by, input) {
        const released: Released[] = []
        const basket = await selling.hold(by, input, basket => released.push(basket))
        return { ...view(basket), ...(released.length > 0 && { released }) }
      },
      overdue: selling.overduePlaces,
      retype: (_, input) => selling.retype(input).then(view),
      reprice: (by, input) => selling.reprice(by, input).then(view),
      drop: (_, { basketId, places }) =>
        selling.drop(basketId, places).then(left => ({ basket: left && view(left) })),
      release: (_, { basketId }) => selling.release(basketId),
      told: ({ ids }) => selling.told(ids),
      async settle(_, { orderId }) {
        const receipt = await selling.settle(orderId)
        return receipt
          ? { outcome: 'sold', receipt }
          : { outcome: 'not-sold', wasCutShort: selling.wasCutShort(orderId) }
      },
    },
    baskets: {
      ...baskets,
      aside: (_, signal) => baskets.aside.follow(undefined, signal),
      extend: (by, input) => baskets.extend(by, input).then(view),
      putAside: (by, input) => withGoods(settings, baskets.putAside)(by, input).then(view),
      async recall(by, input) {
        const own = await baskets.recall(by, input)
        const { goods, entered: { vouchers, language, buyer, collector } = {} } = own.stored
        const named = buyer === undefined ? undefined : await buyerNamed(connection, buyer)
        return { ...view(own), goods, vouchers, language, collector, buyer: named }
      },
    },
    blocks: {
      ...blocks,
      // An older till would sell a place that is about to return to its block.
      unblockIntoBasket: (by, input) =>
        onceSwitchedOn(settings, blocks.unblockIntoBasket)(by, { ...input, role: by.role }).then(view),
    },
    orders: {
      ...selling,
      refund: withDonation(settings, givingBack(parts, selling.refund)),
      void: givingBack(parts, selling.void),
      exchange: withDonation(settings, givingBack(parts, selling.exchange)),
      paidBack: withDonation(settings, selling.paidBack),
      collect: withCollector(settings, withGoods(settings, selling.collect)),
      deposit: (by, step) => settings.raiseFor(by, 'goods').then(() => selling.deposit(by, step)),
      changeReservation: onceSwitchedOn(settings, selling.changeReservation),
      splitReservation: onceSwitchedOn(settings, selling.splitReservation),
      returnCredit: onceSwitchedOn(settings, selling.returnCredit, 'entries'),
      setNote: onceSwitchedOn(settings, selling.setNote),
      async find(asked) {
        const found = await orders.find(asked)
        // The page shows recent orders before the cashier starts typing.
        if (asked.of.by === 'recent') orders.loadNames()
        return found
      },
      performances: async () => ({ performances: orders.performances() }),
      ofSeat: async place => ({ order: await orders.ofSeat(place) }),
      async *view({ orderId }, signal) {
        yield* orders.follow(orderId, signal)
      },
      get: ({ orderId }) => readOrder(connection, orderId),
      releaseReservation: (by, step) => selling.releaseReservation(by, { ...step, why: 'let-go' }),
      settlePayment(user, word) {
        if (word.by === 'supervisor' && !mayCall('manager', user.role))
          throw new Refusal('FORBIDDEN', { needs: 'manager' })
        return selling.settlePayment(user, word)
      },
      async settleStep(_, step) {
        const order = await selling.settleStep(step)
        return order ? { outcome: 'done', order } : { outcome: 'not-done' }
      },
    },
  }
}

type HasMethod = { method: string }

/** Checks a page's tenders. An older till would refund a payment by one of the venue's own methods in cash. */
function withOwnMethods(settings: SettingsService, selling: SellingService): SellingService {
  const guarded =
    <By extends Actor, Step extends object, Done>(act: (by: By, step: Step) => Promise<Done>) =>
    (
      by: By,
      step: Step & { payments?: readonly HasMethod[]; to?: HasMethod | undefined; method?: string },
    ) => {
      if (step.payments?.some(payment => 'stripe' in payment))
        throw new Refusal('BAD_REQUEST', {
          issues: [{ path: 'payments', message: 'only a reader can name a Stripe payment' }],
        })
      const used = [...(step.payments ?? []), step.to ?? { method: step.method ?? '' }]
      return (used.some(hasOwnMethod) ? onceSwitchedOn(settings, act, 'entries') : act)(by, step)
    }
  return {
    ...selling,
    commit: guarded(selling.commit),
    beginPayment: guarded(selling.beginPayment),
    sellAtOnce: guarded(selling.sellAtOnce),
    sellGoods: guarded(selling.sellGoods),
    collect: guarded(selling.collect),
    deposit: guarded(selling.deposit),
    payInstead: guarded(selling.payInstead),
    exchange: guarded(selling.exchange),
    correctPayment: guarded(selling.correctPayment),
    refund: guarded(selling.refund),
    paidBack: guarded(selling.paidBack),
  }
}

/** Before a sale or basket with goods, raises the data format version if that can be done automatically. */
const withGoods =
  <By extends Actor, Sale extends { goods?: readonly { kind: string }[] | undefined }, Sold>(
    settings: SettingsService,
    sell: (by: By, sale: Sale) => Promise<Sold>,
  ) =>
  async (by: By, sale: Sale) => {
    if (sale.goods?.some(({ kind }) => kind === 'donation')) return onceSwitchedOn(settings, sell)(by, sale)
    if (sale.goods) await settings.raiseFor(by, 'goods')
    return sell(by, sale)
  }

/** An older till would treat a donated refund as money paid out. */
const withDonation =
  <By extends Actor, Step extends { to?: { method: string } | undefined }, Done>(
    settings: SettingsService,
    act: (by: By, step: Step) => Promise<Done>,
  ) =>
  (by: By, step: Step) =>
    (step.to?.method === 'donation' ? onceSwitchedOn(settings, act) : act)(by, step)

/** An older till would not recognise that the tickets of such a sale are still awaiting collection. */
const withCollector =
  <By extends Actor, Sale extends { collector?: unknown; isForCollection?: unknown }, Sold>(
    settings: SettingsService,
    sell: (by: By, sale: Sale) => Promise<Sold>,
  ) =>
  (by: By, sale: Sale) =>
    (sale.collector || sale.isForCollection ? onceSwitchedOn(settings, sell) : sell)(by, sale)

/** Without a ZVT terminal, a card refund that bypasses Stripe stays due until the cashier has entered it by hand. */
const givingBack =
  <By extends Actor, Step extends { orderId: string; to?: { method: string } | undefined }, Done>(
    { settings, connection, replica, terminalId }: SellingRouteDependencies,
    act: (by: By & { refundsByHand: boolean }, step: Step) => Promise<Done>,
  ) =>
  async (by: By, step: Step) => {
    const ways = async () =>
      step.to
        ? [step.to]
        : (await asFirstPaid(connection, await readOrder(connection, step.orderId))).payments
    const device = cardDeviceOf(replica.state.terminals.get(terminalId))
    const refundsByHand =
      (device === 'manual' || device === 'reader') &&
      (await ways()).some(({ method }) => method === 'card') &&
      (await settings.raiseFor(by, 'changes'))
    return act({ ...by, refundsByHand }, step)
  }
