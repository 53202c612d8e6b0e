import type { Released } from '#shared/selling/contract'
import { Refusal } from '#shared/contract/refusals'
import type { Actor } from '../terminal/book'
import { readOrder } from '../services/orders/service'
import { signedInAs } from './base'
import type { Passed } from './pass-on'
import type { CounterServices, Services } from './services'
import { statesOf } from '../terminal/states'

/*
 * What is done at a counter. A procedure that is not named here goes to the service's method of its name. These feeds
 * never resume: a page that comes back starts from a snapshot, since the countdowns of the past are of no use.
 */

/** A sale or a basket with goods first raises a house that may rise by itself. */
const withGoods =
  <By extends Actor, Sale extends { goods?: unknown }, Sold>(
    settings: Services['settings'],
    sell: (by: By, sale: Sale) => Promise<Sold>,
  ) =>
  async (by: By, sale: Sale) => {
    if (sale.goods) await settings.raiseFor(by, 'goods')
    return sell(by, sale)
  }

export const selling: Passed<'selling'> = ({ selling, settings }) => ({
  ...selling,
  commit: withGoods(settings, selling.commit),
  reserve: withGoods(settings, selling.reserve),
  invoice: withGoods(settings, selling.invoice),
  beginPayment: withGoods(settings, selling.beginPayment),
  sellGoods: withGoods(settings, selling.sellGoods),
  baskets: (_, signal) => selling.till.follow(undefined, signal),
  async hold(by, input) {
    const released: Released[] = []
    const basket = await selling.hold(by, input, own => released.push(own))
    return { ...selling.view(basket), ...(released.length > 0 && { released }) }
  },
  overdue: selling.overduePlaces,
  retype: (_, input) => selling.retype(input).then(selling.view),
  reprice: (by, input) => selling.reprice(by, input).then(selling.view),
  drop: (_, { basketId, places }) =>
    selling.drop(basketId, places).then(left => ({ basket: left && selling.view(left) })),
  release: (_, { basketId }) => selling.release(basketId),
  told: ({ ids }) => selling.told(ids),
  async settle(_, { orderId }) {
    const receipt = await selling.settle(orderId)
    return receipt
      ? { outcome: 'sold', receipt }
      : { outcome: 'not-sold', wasCutShort: selling.wasCutShort(orderId) }
  },
})

export const baskets: Passed<'baskets'> = ({ selling: { baskets, view }, settings }) => ({
  ...baskets,
  aside: (_, signal) => baskets.aside.follow(undefined, signal),
  everywhere: (_, signal) => baskets.everywhere.follow(undefined, signal),
  extend: (by, input) => baskets.extend(by, input).then(view),
  putAside: (by, input) => withGoods(settings, baskets.putAside)(by, input).then(view),
  recall: (by, input) => baskets.recall(by, input).then(own => ({ ...view(own), goods: own.stored.goods })),
  takeOver: (by, input) => baskets.takeOver(by, input).then(view),
  holdGroup: (by, input) =>
    baskets.holdGroup(by, input).then(held => ({ ...held, basket: view(held.basket) })),
})

export const blocks: Passed<'blocks'> = ({ selling: { blocks, view } }) => ({
  ...blocks,
  unblockIntoBasket: (by, input) => blocks.unblockIntoBasket(by, input).then(view),
})

export const cardTerminal: Passed<'cardTerminal'> = ({ cardTerminal }) => ({
  ...cardTerminal,
  desk: (_, signal) => cardTerminal.desk.follow(undefined, signal),
})

/** A step that older tills would misread. @throws Refusal `HOUSE_NOT_RAISED` */
const onceSwitchedOn =
  <By extends Actor, Step, Done>(
    settings: Services['settings'],
    act: (by: By, step: Step) => Promise<Done>,
  ) =>
  async (by: By, step: Step) => {
    if (!(await settings.raiseFor(by, 'changes'))) throw new Refusal('HOUSE_NOT_RAISED', {})
    return act(by, step)
  }

/** Where the till does not drive its card terminal, money for a card is due until the cashier has keyed it in. */
const givingBack =
  <By extends Actor, Step extends { orderId: string; to?: { method: string } | undefined }, Done>(
    { settings, connection, welcome }: Pick<CounterServices, 'settings' | 'connection' | 'welcome'>,
    act: (by: By & { refundsByHand: boolean }, step: Step) => Promise<Done>,
  ) =>
  async (by: By, step: Step) => {
    const ways = async () => (step.to ? [step.to] : (await readOrder(connection, step.orderId)).payments)
    const refundsByHand =
      welcome().cardDevice === 'manual' &&
      (await ways()).some(({ method }) => method === 'card') &&
      (await settings.raiseFor(by, 'changes'))
    return act({ ...by, refundsByHand }, step)
  }

export const orders: Passed<'orders'> = ({ selling, orders, settings, connection, welcome }) => ({
  ...selling,
  refund: givingBack({ settings, connection, welcome }, selling.refund),
  void: givingBack({ settings, connection, welcome }, selling.void),
  exchange: givingBack({ settings, connection, welcome }, selling.exchange),
  collect: withGoods(settings, selling.collect),
  deposit: (by, step) => settings.raiseFor(by, 'goods').then(() => selling.deposit(by, step)),
  changeReservation: onceSwitchedOn(settings, selling.changeReservation),
  splitReservation: onceSwitchedOn(settings, selling.splitReservation),
  setNote: onceSwitchedOn(settings, selling.setNote),
  find: orders.find,
  async *view({ orderId }, signal) {
    yield* orders.follow(orderId, signal)
  },
  get: ({ orderId }) => readOrder(connection, orderId),
  releaseReservation: (by, step) => selling.releaseReservation(by, { ...step, why: 'let-go' }),
  openInvoices: async () => ({ invoices: await selling.openInvoices() }),
  settlePayment(user, word) {
    if (word.by === 'supervisor') signedInAs({ user }, 'manager')
    return selling.settlePayment(user, word)
  },
  async settleStep(_, step) {
    const order = await selling.settleStep(step)
    return order ? { outcome: 'done', order } : { outcome: 'not-done' }
  },
})

export const drawers: Passed<'drawers'> = ({ drawers, settings }) => ({
  ...drawers,
  reverse: onceSwitchedOn(settings, drawers.reverse),
  spotCount: onceSwitchedOn(settings, drawers.spotCount),
  setRules(by, rules) {
    const { seen, wanted } = rules
    const isNew = seen.cashOutUpToMinor !== wanted.cashOutUpToMinor || seen.goesOnAlone !== wanted.goesOnAlone
    return (isNew ? onceSwitchedOn(settings, drawers.setRules) : drawers.setRules)(by, rules)
  },
  state: (_, signal) => statesOf(drawers.state, signal),
})

export const paper: Passed<'paper'> = ({ paper, selling, foyer }) => ({
  ...paper,
  async print(wish) {
    const job = await paper.print(wish)
    if (wish.what !== 'receipt') foyer.printed(wish.orderId)
    return job
  },
  jobs: (_, signal) => paper.desk.follow(undefined, signal),
  async reprint(by, step) {
    const order = await selling.reissue(by, step)
    return { order, ...(await paper.reprinted(order, step.places)) }
  },
})

export const customers: Passed<'customers'> = ({ customers }) => ({
  ...customers,
  find: async ({ text, limit }) => ({ customers: await customers.find(text, limit) }),
})
