import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { Basket, SaleReceipt } from '#shared/selling/contract'
import type { ShopInput, ShopOutput } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { minimumChargeMinor } from '#shared/stripe/stripe'
import { keyspace } from '../../data/keyspace'
import { venueCharges } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { shownBasket } from '../audience'
import { storedCode } from '../codes'
import { orderMailFor } from '../mail'
import { currentGift, orderToken, readOrders } from '../orders'
import { type Approved, giftsSpent, type SellingService } from '../selling'
import { countsOf, type ShopBaskets } from './baskets'
import { type Caller, type ShopParts, sellerOf, shopSettingsOf } from './parts'
import { createTries } from './tries'
import type { ShopVisit } from './visits'

/** How long the seats stay reserved while the customer is on Stripe's page. */
const payWithinMs = 15 * 60_000
const hourMs = 3_600_000
const unpaidOrdersAtMost = 3

/** Runs a guess at a code, and counts it against the visit and its address unless it succeeds. */
export type Guess = <T>(visit: ShopVisit, work: () => Promise<T>) => Promise<T>

/** Turns a basket into an order, and sends the customer to Stripe unless there is nothing to pay by card. */
export function createCheckout(
  parts: ShopParts,
  selling: SellingService,
  baskets: ShopBaskets,
  guess: Guess,
) {
  const { connection, replica, clock, customers, checkouts } = parts
  /** Against card testing. It is generous, because a whole office or mobile network may share an address. */
  const paymentPages = createTries(clock, 300, hourMs)
  /** A free order costs its buyer nothing, but takes seats and sends an email. */
  const freeOrders = createTries(clock, 30, hourMs)

  /** @throws Refusal `CODE_NOT_ACCEPTED`, whatever the reason */
  async function resolve({ basketId, currency }: Basket, codes: readonly string[]) {
    const accepted: { vouchers: string[]; gift?: { code: string; balanceMinor: number } } = { vouchers: [] }
    for (const [index, typed] of codes.entries())
      try {
        const voucher = await storedCode(connection, keyspace.voucher, typed)
        if (accepted.vouchers.length === 0 && (await connection.get(keyspace.voucher.key(voucher)))) {
          await selling.quote({ basketId, vouchers: [voucher] })
          accepted.vouchers.push(voucher)
          continue
        }
        const code = await storedCode(connection, keyspace.gift, typed)
        await giftsSpent(connection, [{ method: 'gift', code, amountMinor: 1 }], currency)
        if (accepted.gift) throw new Refusal('CODE_NOT_ACCEPTED', { index })
        accepted.gift = { code, balanceMinor: (await currentGift(connection, code)).gift?.balanceMinor ?? 0 }
      } catch (error) {
        const isUnusable = isRefusal(error, 'VOUCHER_UNUSABLE') || isRefusal(error, 'GIFT_TOO_LOW')
        throw isUnusable || isRefusal(error, 'LOCKED_AFTER_RESTORE')
          ? new Refusal('CODE_NOT_ACCEPTED', { index })
          : error
      }
    return accepted
  }

  async function billOf(visit: ShopVisit, { orderId, codes, donationMinor }: ShopInput<'quote'>) {
    const basket = baskets.required(visit, orderId)
    if (donationMinor > 0)
      found(
        shopSettingsOf(replica.state).donationsMinor.find(one => one === donationMinor),
        'price',
        String(donationMinor),
      )
    const { vouchers, gift } =
      codes.length > 0 ? await guess(visit, () => resolve(basket, codes)) : await resolve(basket, [])
    const { discounts } = await selling.quote({ basketId: basket.basketId, vouchers })
    const shown = shownBasket(basket, venueCharges(replica.state), { channel: 'online', discounts })
    const totalMinor = shown.totalMinor + donationMinor
    const balanceMinor = gift?.balanceMinor ?? 0
    // If a card is needed at all, it must pay at least Stripe's minimum.
    const cardMinor =
      balanceMinor >= totalMinor
        ? 0
        : Math.min(totalMinor, Math.max(totalMinor - balanceMinor, minimumChargeMinor(basket.currency)))
    const bill: ShopOutput<'quote'> = {
      ...shown,
      discounts,
      donationMinor,
      totalMinor,
      giftMinor: totalMinor - cardMinor,
      cardMinor,
    }
    return { basket, bill, vouchers, giftCode: bill.giftMinor > 0 ? gift?.code : undefined }
  }

  /**
   * Creates the order in one transaction, so that nothing is left half done if the till stops. It is either reserved with
   * its Checkout Session, or sold with its email.
   */
  async function makeOrder(visit: ShopVisit, { address, origin }: Caller, form: ShopInput<'pay'>) {
    const { orderId, name, email, language, donationMinor, wantsNewsletter } = form
    const { basket, bill, vouchers, giftCode } = await billOf(visit, form)
    const { currency, totalMinor, giftMinor, cardMinor } = bill
    if (form.totalMinor !== totalMinor || form.cardMinor !== cardMinor)
      throw new Refusal('PRICE_CHANGED', {
        expectedMinor: form.totalMinor,
        actualMinor: totalMinor,
        currency,
      })
    const minimumMinor = minimumChargeMinor(currency)
    if (cardMinor > 0 && cardMinor < minimumMinor)
      throw new Refusal('BELOW_STRIPE_MINIMUM', { minimumMinor, currency })
    if ([...visit.orders.keys()].filter(baskets.isUnpaid).length >= unpaidOrdersAtMost)
      throw new Refusal('TOO_MANY_TRIES', { retryAfterMs: payWithinMs })
    ;(totalMinor === 0 ? freeOrders : paymentPages).take(address)

    const seller = sellerOf(parts)
    const { basketId, lines } = basket
    const goods = donationMinor > 0 ? [{ kind: 'donation' as const, priceMinor: donationMinor }] : undefined
    const sale = { basketId, orderId, language, vouchers, goods }
    const ordering = (make: () => Promise<SaleReceipt>) =>
      baskets.whileOrdering(visit, countsOf(lines), async () => note(visit, (await make()).order))
    if (cardMinor === 0) {
      const by: Approved = {
        ...seller,
        recordGuest: () => customers.forGuest(seller, { username: newId(), name, email, language }),
        alsoWrite: order => orderMailFor(parts, order, orderId),
      }
      // Even free tickets have a payment, because the payment holds the receipt number.
      const payment = giftCode ? { method: 'gift' as const, code: giftCode } : { method: 'card' as const }
      const payments = [{ ...payment, amountMinor: totalMinor }]
      return ordering(() => selling.commitPaid(by, { ...sale, payments }))
    }
    const alsoWrite = await checkouts.open({
      orderId,
      lines,
      currency,
      language,
      name,
      email,
      amountMinor: cardMinor,
      checkout: { giftCode, giftMinor, wantsNewsletter },
      returnUrl: origin + shopPaths.order(orderToken(parts, orderId)),
    })
    const until = new Date(clock.now() + payWithinMs).toISOString()
    return ordering(() => selling.reserve({ ...seller, alsoWrite }, { ...sale, until }))
  }

  function note(visit: ShopVisit, order: Order): Order {
    const { orderId, lines } = order
    visit.orders.set(orderId, { seats: countsOf(lines), token: orderToken(parts, orderId) })
    if (visit.state.basket?.orderId === orderId) visit.set({ basket: undefined })
    return order
  }

  async function pay(visit: ShopVisit, caller: Caller, form: ShopInput<'pay'>): Promise<ShopOutput<'pay'>> {
    const { orderId } = form
    // The till generates the ids, so a visit knows only its own. An earlier call may have succeeded without a response.
    const isOwn = visit.orders.has(orderId) || visit.state.basket?.orderId === orderId
    const [earlier] = await readOrders(connection, isOwn ? [orderId] : [])
    const order = earlier ? note(visit, earlier.order) : await makeOrder(visit, caller, form)
    if (!earlier && form.wantsNewsletter && order.status === 'sold') await checkouts.subscribe(order)
    const payUrl = order.status === 'reserved' ? (await checkouts.requestOf(orderId))?.url : undefined
    return { token: orderToken(parts, orderId), payUrl }
  }

  return {
    quote: async (visit: ShopVisit, extras: ShopInput<'quote'>) => (await billOf(visit, extras)).bill,
    pay,
  }
}
