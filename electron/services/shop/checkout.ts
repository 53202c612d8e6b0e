import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Basket } from '#shared/selling/contract'
import type { ShopInput, ShopOutput } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { minimumChargeMinor } from '#shared/stripe/stripe'
import { keyspace } from '../../data/keyspace'
import { venueCharges } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { shownBasket } from '../audience'
import { storedCode } from '../codes'
import { orderMailFor } from '../mail'
import { currentGift, orderToken } from '../orders'
import { giftsSpent, type SellingService } from '../selling'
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

  async function pay(
    visit: ShopVisit,
    { address, origin }: Caller,
    form: ShopInput<'pay'>,
  ): Promise<ShopOutput<'pay'>> {
    const { orderId, name, email, language, donationMinor, wantsNewsletter } = form
    const before = visit.orders.get(orderId)
    if (before) return { token: before.token, payUrl: baskets.isUnpaid(orderId) ? before.payUrl : undefined }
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
    const by = {
      ...seller,
      recordGuest: () => customers.forGuest(seller, { username: newId(), name, email, language }),
    }
    const goods = donationMinor > 0 ? [{ kind: 'donation' as const, priceMinor: donationMinor }] : undefined
    const sale = { basketId: basket.basketId, orderId, language, vouchers, goods }
    const made = {
      seats: countsOf(basket.lines),
      token: orderToken(parts, orderId),
      payUrl: undefined as string | undefined,
    }
    const reserve = () =>
      baskets.whileOrdering(visit, made.seats, async () => {
        const until = new Date(clock.now() + payWithinMs).toISOString()
        const { order } = await selling.reserve(by, { ...sale, until, customerName: name })
        visit.orders.set(orderId, made)
        visit.set({ basket: undefined })
        return order
      })
    if (cardMinor === 0) {
      const order = await reserve()
      // Even free tickets have a payment, because the payment holds the receipt number.
      const payment = giftCode ? { method: 'gift' as const, code: giftCode } : { method: 'card' as const }
      const step = {
        orderId,
        operationId: `paid.${orderId}`,
        also: await orderMailFor(parts, order, orderId),
      }
      await selling.collectPaid(seller, { ...step, payments: [{ ...payment, amountMinor: totalMinor }] })
      if (wantsNewsletter) await checkouts.subscribe(order)
      return made
    }
    const returnUrl = origin + shopPaths.order(made.token)
    const checkout = { giftCode, giftMinor, wantsNewsletter }
    const wanted = {
      orderId,
      lines: basket.lines,
      language,
      amountMinor: cardMinor,
      currency,
      checkout,
      email,
      returnUrl,
    }
    made.payUrl = await checkouts.start(wanted, reserve)
    return made
  }

  return {
    quote: async (visit: ShopVisit, extras: ShopInput<'quote'>) => (await billOf(visit, extras)).bill,
    pay,
  }
}
