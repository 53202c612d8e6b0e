/** The data in release fixtures from 0.12.0 onwards: a country, added tax, cheques, Gift Aid, Stripe and the online shop. */
import { join } from 'node:path'
import { newId } from '#shared/base/ids'
import { usualRegion } from '#shared/base/region'
import type { TerminalClient } from '#shared/contract/index'
import { catalogues } from '#shared/languages/all'
import { startingMethod } from '#shared/orders/own-methods'
import { usualShopSettings } from '#shared/shop/settings'
import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { type StandIn, startStandIn } from '../../../services/stripe/stand-in'
import { until } from '../computers/until'
import { inDays } from '../performances'
import { order } from '../shop-orders'
import { shopVisitor } from '../shop-venue'
import { newSale, seats } from '../terminal'

export type Payments = Awaited<ReturnType<typeof takePayments>>

/** The stand-in keeps its state in the archived folder, so that a later release finds the same Stripe account. */
export const stripeOf = (dataDir: string, now = Date.now): Promise<StandIn> =>
  startStandIn({ file: join(dataDir, 'stand-in.json'), now, limitsRate: false, currency: 'eur' })

async function donateByCheque(page: TerminalClient) {
  const wanted = startingMethod('cheque', 'own:cheque', catalogues.en.paymentMethodsText.starts.cheque)
  await page.settings.setPaymentMethod({ wanted })
  const username = newId()
  await page.customers.create({ username, name: 'Zoë Quist' })
  const { order } = await page.selling.sellGoods({
    orderId: newId(),
    buyer: username,
    goods: [{ kind: 'donation', priceMinor: 50_00 }],
    currency: 'EUR',
    payments: [{ method: wanted.method, amountMinor: 50_00, reference: '100234' }],
  })
  const name = { title: '', first: 'Zoë', last: 'Quist' }
  const home = { house: '4', address: 'Tallow Hill', postalCode: 'SY8 1TP' }
  const day = inDays(-1).slice(0, 10)
  await page.donors.declare({ operationId: newId(), username, day, covers: 'all', ...name, ...home })
  return { username, orderId: order.orderId }
}

/** Sells two seats online, and leaves the payment link for a third unpaid. Each costs 40.00 plus 10% tax. */
async function sellThroughStripe(page: TerminalClient, keys: Connection, stripe: StandIn) {
  const { stripeProof } = keyspace.config
  await keys.txn({ compare: [], success: [put(stripeProof.key(), stripeProof.encode({ at: inDays(0) }))] })
  const { selling: seen } = await page.settings.read()
  const addedTaxes = [{ account: 'tax' as const, name: 'Sales tax', rate: 100_000, on: ['tickets' as const] }]
  await page.settings.setSelling({ seen, wanted: { ...seen, addedTaxes } })
  await page.stripe.connect({ operationId: newId(), key: stripe.addKey({ mode: 'live' }) })

  const wanted = { ...usualShopSettings, terminalId: 'T01', port: 0, donationsMinor: [5_00] }
  const { localAddress = '' } = await page.onlineShop.set({ seen: usualShopSettings, wanted })
  const code = { code: 'FRIENDS', opensAt: inDays(0), priceTypes: [], productionIds: [] }
  await page.onlineShop.addCode({ operationId: newId(), wanted: code })
  const { token, payUrl = '' } = await order(shopVisitor(localAddress), seats(10, 11))
  await (await stripe.open(payUrl)).pay()
  const [onlineOrderId = ''] = token.split('~')
  await until('the online order is paid', async () => {
    await page.payments.check({ orderId: onlineOrderId })
    return (await page.orders.get({ orderId: onlineOrderId })).status === 'sold'
  })

  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(12) })
  await page.selling.reserve({ ...sale, until: inDays(1), customerName: 'Nora Keane' })
  const { orderId } = sale
  await page.payments.emailLink({ operationId: newId(), orderId, address: 'nora@example.org' })
  return { onlineOrderId, linkOrderId: orderId }
}

/** @param page a page with an admin signed in, on till T01 of the small venue */
export async function takePayments(page: TerminalClient, keys: Connection, stripe: StandIn) {
  await page.settings.setRegion({ wanted: usualRegion('GB') })
  return { donation: await donateByCheque(page), ...(await sellThroughStripe(page, keys, stripe)) }
}
