import { afterEach, beforeEach, expect } from 'vitest'
import { newId } from '#shared/base/ids'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type Clock, instantOf, systemClock } from '../../platform/clock'
import { readOrder } from '../../services/orders'
import { type StandIn, startStandIn } from '../../services/stripe/stand-in'
import { raiseFormatVersion } from '../../terminal/raise-format-version'
import { held, type TestTerminal, type TestTerminalOptions } from './terminal'
import { venueForEachTest } from './venue-for-each-test'

/** The small venue, connected to a fresh stand-in for Stripe in each test. The tills and the stand-in share one clock. */
export function stripeVenueForEachTest(options?: Parameters<typeof venueForEachTest>[0]) {
  let stripe: StandIn
  let key: string
  let aheadMs = 0
  const clock: Clock = {
    now: () => Date.now() + aheadMs,
    monotonic: () => performance.now() + aheadMs,
    after: systemClock.after,
  }
  // Registered first, so that the stand-in outlives the tills.
  afterEach(() => stripe.close())
  const venue = venueForEachTest(options)
  beforeEach(async () => {
    aheadMs = 0
    stripe = await startStandIn({ now: clock.now, country: 'IE', limitsRate: false })
    key = stripe.addKey({ mode: 'live' })
    const { stripeProof } = keyspace.config
    const proof = put(stripeProof.key(), stripeProof.encode({ at: instantOf(clock) }))
    await venue.keys.txn({ compare: [], success: [proof] })
  })

  /** Starts a till that does not have the key, unless its data folder holds it. */
  async function startWithoutKey(id = 'T01', more: Partial<TestTerminalOptions> = {}): Promise<TestTerminal> {
    const till = await venue.start(id, { clock, stripeAt: stripe.url, version: '0.12.0', ...more })
    await raiseFormatVersion(till, till.seller)
    await till.caughtUp()
    return till
  }

  const order = (orderId: string) => readOrder(venue.keys, orderId)

  /** Reserves seats for a day. */
  async function reserve(till: TestTerminal, ...slots: number[]) {
    const { basket: _, ...sale } = await held(till, ...slots)
    const until = new Date(clock.now() + 86_400_000).toISOString()
    return (await till.selling.reserve(till.seller, { ...sale, until, customerName: 'Nora Keane' })).order
  }

  const emailLink = (till: TestTerminal, orderId: string, operationId = newId()) =>
    till.payments.emailLink(till.seller, { orderId, operationId, address: 'nora@example.test' })

  /** Authorises a card on the link's page. @returns the PaymentIntent's id */
  async function pay({ url }: { url: string }): Promise<string> {
    const { intentId, text } = await (await stripe.open(url)).pay()
    return intentId ?? expect.unreachable(text)
  }

  return {
    venue,
    clock,
    get stripe() {
      return stripe
    },
    /** A live key with every permission. */
    get key() {
      return key
    },
    pass(ms: number): void {
      aheadMs += ms
    },
    startWithoutKey,
    async start(id = 'T01', more: Partial<TestTerminalOptions> = {}): Promise<TestTerminal> {
      const till = await startWithoutKey(id, more)
      await till.stripeSetup.connect(till.seller, { operationId: newId(), key })
      await till.paymentsJob.look()
      return till
    },
    order,
    reserve,
    emailLink,
    pay,
    /** Sells seats through a payment link. */
    async sell(till: TestTerminal, ...slots: number[]) {
      const { orderId } = await reserve(till, ...slots)
      const intentId = await pay(await emailLink(till, orderId))
      await till.payments.check({ orderId })
      return { orderId, intentId }
    },
    /** The values of one kind of key. */
    stored: async <Value>(kind: { prefix(): string; read(kv: never): Value }): Promise<Value[]> =>
      (await allUnder(venue.keys, kind.prefix())).map(kv => kind.read(kv as never)),
  }
}
