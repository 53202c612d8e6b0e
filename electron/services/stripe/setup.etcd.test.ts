import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { stripePermission } from '#shared/stripe/stripe'
import { allUnder } from '../../cluster/etcd/all-under'
import { put, remove } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { refusedWith } from '../../tools/testing/refused'
import { stripeVenueForEachTest } from '../../tools/testing/stripe-venue'
import type { TestTerminal } from '../../tools/testing/terminal'

const shop = stripeVenueForEachTest()
const { training, stripeProof } = keyspace.config

const connect = (till: TestTerminal, key: string) =>
  till.stripeSetup.connect(till.seller, { operationId: newId(), key })
const disconnect = (till: TestTerminal) => till.stripeSetup.disconnect(till.seller, { operationId: newId() })
const whyRefused = (till: TestTerminal, key: string) => refusedWith('STRIPE_KEY_REFUSED', connect(till, key))

async function filesWithKey({ dataDir }: TestTerminal): Promise<string[]> {
  const names = await readdir(dataDir, { recursive: true })
  const texts = await Promise.all(names.map(name => readFile(join(dataDir, name), 'utf8').catch(() => '')))
  return names.filter((_, n) => texts[n]?.includes(shop.key))
}

describe('the Stripe key', () => {
  it('is stored in one file on its till, and nowhere in the cluster', async () => {
    const till = await shop.start()
    await shop.sell(till, 0)
    expect(await till.stripeSetup.setup({})).toMatchObject({
      mode: 'live',
      keptBy: 'file',
      keyAt: [{ terminalId: 'T01' }],
    })
    expect(await filesWithKey(till)).toEqual(['stripe-key.json'])
    expect(JSON.stringify(await allUnder(shop.venue.keys, ''))).not.toContain(shop.key)
  })

  it('is sent nowhere if it is of the wrong kind, or before the payment test has passed', async () => {
    const till = await shop.startWithoutKey()
    for (const text of ['', 'pk_live_0123456789', 'whsec_0123456789', 'rk_live_0123456789\r\nHost: x'])
      expect(await whyRefused(till, text)).toEqual({ why: 'not-a-key' })
    expect(await whyRefused(till, shop.stripe.key)).toEqual({ why: 'needs-live' })
    await shop.venue.keys.txn({ compare: [], success: [remove(stripeProof.key())] })
    expect(await whyRefused(till, shop.key)).toEqual({ why: 'not-proven' })
    expect(shop.stripe.requests()).toEqual([])
  })

  it('is refused with each permission that it lacks, and checking it creates nothing', async () => {
    const till = await shop.startWithoutKey()
    for (const name of stripePermission.options)
      expect(await whyRefused(till, shop.stripe.addKey({ mode: 'live', lacks: [name] }))).toEqual({
        why: 'lacks',
        lacks: [name],
      })
    expect([shop.stripe.intents(), shop.stripe.links(), shop.stripe.readers()].flat()).toEqual([])
    expect((await till.stripeSetup.setup({})).mode).toBeUndefined()
  })

  it('is refused if it is revoked or belongs to another account, and the stored key keeps working', async () => {
    const till = await shop.start()
    expect(await refusedWith('STRIPE_FAILED', connect(till, 'rk_live_0123456789'))).toEqual({
      why: 'key-revoked',
    })
    expect(await whyRefused(till, shop.stripe.addKey({ mode: 'live', account: 'acct_other' }))).toEqual({
      why: 'other-account',
    })
    expect((await shop.order((await shop.sell(till, 0)).orderId)).status).toBe('sold')
  })

  it('is deleted from every till on disconnecting, which waits for open links', async () => {
    const [till, other] = [await shop.start(), await shop.start('T02')]
    const { orderId } = await shop.reserve(till, 0)
    await shop.pay(await shop.emailLink(till, orderId))
    expect(await refusedWith('STRIPE_IN_USE', disconnect(till))).toEqual({ links: 1, refunds: 0 })
    await till.payments.check({ orderId })
    expect((await disconnect(till)).mode).toBeUndefined()
    await expect.poll(async () => [...(await filesWithKey(till)), ...(await filesWithKey(other))]).toEqual([])
  })

  it('must be a test key in training mode, which otherwise uses the simulation', async () => {
    const copied = put(training.key(), training.encode({ copiedAt: new Date().toISOString() }))
    await shop.venue.keys.txn({ compare: [], success: [copied] })
    const till = await shop.startWithoutKey()
    expect(await whyRefused(till, shop.key)).toEqual({ why: 'needs-test' })
    const { orderId } = await shop.reserve(till, 0)
    const { url } = await shop.emailLink(till, orderId)
    await (await (await till.stripe.simulation()).open(url)).pay()
    await expect.poll(() => shop.stored(keyspace.paymentRequest)).toEqual([])
    expect([(await shop.order(orderId)).status, shop.stripe.requests()]).toEqual(['sold', []])
    expect((await connect(till, shop.stripe.key)).mode).toBe('test')
  })
})
