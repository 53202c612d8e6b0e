import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { type RestoringTill, startRestoringVenue, untilRecovered } from '../../tools/testing/restoring-venue'
import { newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { readOrders } from '../orders'
import { startStandIn } from '../stripe/stand-in'

const { eventId, hall } = smallVenue
const { paymentAlert, paymentRequest, queuedRefund, config } = keyspace

it.each([
  ['whose journal survives', 'north', ['sold 1', 'sold 0', 'sold 0'], []],
  ['that is lost with its journal', 'south', ['sold 0', 'sold 0'], ['no-order', 'refunded']],
])(
  'takes and refunds nothing twice after a restore, with a till %s',
  async (_, survivor, expectedOrders, expectedAlerts) => {
    await using venue = await startRestoringVenue()
    const stripe = await startStandIn({ now: venue.clock.now, country: 'IE' })
    await using _stripe = { [Symbol.asyncDispose]: stripe.close }
    const proof = put(config.stripeProof.key(), config.stripeProof.encode({ at: instantOf(venue.clock) }))
    await venue.keys.txn({ compare: [], success: [proof] })
    const key = stripe.addKey({ mode: 'live' })
    const connected = async (name: string) => {
      const till = await venue.start(name, stripe.url)
      await till.page.stripe.connect({ operationId: newId(), key })
      return till
    }
    async function link({ page }: RestoringTill, slot: number) {
      const sale = newSale()
      await page.selling.hold({ ...sale, wanted: seats(slot) })
      const until = new Date(venue.clock.now() + 86_400_000).toISOString()
      await page.selling.reserve({ ...sale, until, customerName: 'Nora Keane' })
      const { orderId } = sale
      const { url } = await page.payments.emailLink({
        orderId,
        operationId: newId(),
        address: 'nora@example.test',
      })
      return {
        orderId,
        pay: async () => (await stripe.open(url)).pay().then(() => page.payments.check({ orderId })),
      }
    }
    const values = async (kind: { prefix(): string }) =>
      Object.values(await venue.stored(kind.prefix())).map(text => JSON.parse(text))

    await (await connected('south')).stop()
    const north = await connected('north')
    const [refunded, paidLater] = [await link(north, 0), await link(north, 1)]
    await refunded.pay()
    const backup = await venue.backUp()
    const soldLater = await link(north, 2)
    for (const { pay } of [paidLater, soldLater]) await pay()
    const places = [{ eventId, areaId: hall.areaId, slot: 0 }]
    await north.page.orders.refund({
      orderId: refunded.orderId,
      operationId: newId(),
      places,
      amountMinor: 40_00,
    })
    await expect.poll(() => values(queuedRefund)).toEqual([])
    await north.stop()

    await venue.replaceBy(backup)
    venue.moveClocks(11 * 60_000)
    const polls = () => stripe.requests().filter(name => name === 'GET /v1/events').length
    const pollsBefore = polls()
    await venue.start(survivor, stripe.url)
    await venue.recovered()
    const checkedAt = async () =>
      Date.parse(JSON.parse((await venue.keys.get(config.stripeStatus.key()))?.value ?? '').checkedAt)
    await expect.poll(checkedAt, untilRecovered).toBeGreaterThan(venue.clock.now() - 5 * 60_000)
    expect(polls()).toBeGreaterThan(pollsBefore)
    await expect.poll(() => values(paymentRequest)).toEqual([])

    const orders = await readOrders(
      venue.keys,
      [refunded, paidLater, soldLater].map(({ orderId }) => orderId),
    )
    expect(orders.map(({ order }) => `${order.status} ${order.refunds.length}`)).toEqual(expectedOrders)
    expect((await values(paymentAlert)).map(({ kind }) => kind).sort()).toEqual(expectedAlerts)
    expect(stripe.intents().map(({ status }) => status)).toEqual(['succeeded', 'succeeded', 'succeeded'])
    expect(stripe.refunds()).toHaveLength(1)
  },
)
