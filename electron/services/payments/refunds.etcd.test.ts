import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { RefundMethod } from '#shared/selling/tender'
import { keyspace } from '../../data/keyspace'
import { refusedWith } from '../../tools/testing/refused'
import { stripeVenueForEachTest } from '../../tools/testing/stripe-venue'
import { cash, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const shop = stripeVenueForEachTest()
const { eventId, hall } = smallVenue
const dayMs = 86_400_000

const step = (orderId: string) => ({ orderId, operationId: newId() })
const sent = () => shop.stripe.refunds().map(({ amount, status }) => `${amount} ${status}`)
const queue = () => shop.stored(keyspace.queuedRefund)
const { stripeStatus } = keyspace.config
const trouble = () => shop.venue.keys.get(stripeStatus.key()).then(kv => kv && stripeStatus.read(kv).trouble)
const alerts = () => shop.stored(keyspace.paymentAlert)
const dueOf = async (orderId: string) =>
  (await shop.order(orderId)).refunds.filter(({ status }) => status === 'due')

const refund = (till: TestTerminal, orderId: string, slot: number, to?: RefundMethod) =>
  till.selling.refund(till.seller, {
    ...step(orderId),
    places: [{ eventId, areaId: hall.areaId, slot }],
    amountMinor: 40_00,
    to,
  })

async function poll(till: TestTerminal) {
  shop.pass(11 * 60_000)
  await till.caughtUp()
  await till.paymentsJob.look()
}

async function sold() {
  const till = await shop.start()
  return { till, ...(await shop.sell(till, 0, 1)) }
}

describe('a refund', () => {
  it('goes back to its own payment, even from a till without the key', async () => {
    const { till, orderId, intentId } = await sold()
    await shop.sell(till, 2)
    await refund(await shop.startWithoutKey('T02'), orderId, 0)
    await expect.poll(queue).toEqual([])
    expect(shop.stripe.refunds()).toMatchObject([{ payment_intent: intentId, amount: 40_00 }])
  })

  it('sends only the part that was paid through Stripe', async () => {
    const till = await shop.start()
    const { orderId } = await shop.reserve(till, 0)
    await till.selling.deposit(till.seller, { ...step(orderId), payments: cash(15_00) })
    await shop.pay(await shop.emailLink(till, orderId))
    await till.payments.check({ orderId })
    await refund(till, orderId, 0)
    await expect.poll(queue).toEqual([])
    expect(sent()).toEqual(['2500 succeeded'])
  })

  it('sends nothing if it is paid in cash', async () => {
    const { till, orderId } = await sold()
    await refund(till, orderId, 0, { method: 'cash' })
    await poll(till)
    expect([await queue(), sent()]).toEqual([[], []])
  })

  it('is sent once if its response is lost and the idempotency key has been forgotten', async () => {
    const { till, orderId } = await sold()
    shop.stripe.fail(/POST .*refunds$/, 'lost-response', { times: 2 })
    await refund(till, orderId, 0)
    await expect.poll(trouble).toBe('unreachable')
    expect(sent()).toHaveLength(1)
    till.crash()
    shop.pass(2 * dayMs)
    await shop.start('T02')
    await expect.poll(queue).toEqual([])
    expect(sent()).toEqual(['4000 succeeded'])
  })

  it.each([false, true])('is sent once after status 500 (carried out: %s)', async after => {
    const { till, orderId } = await sold()
    shop.stripe.fail(/POST .*refunds$/, 500, { after })
    await refund(till, orderId, 0)
    await expect.poll(trouble).toBe('failing')
    shop.pass(dayMs)
    await poll(till)
    expect([await queue(), sent()]).toEqual([[], ['4000 succeeded']])
  })

  it('stays queued while the key is revoked, and is sent with the next key', async () => {
    const { till, orderId } = await sold()
    shop.stripe.revoke(shop.key)
    await refund(till, orderId, 0)
    await poll(till)
    expect(await trouble()).toBe('key-revoked')
    expect(await queue()).toHaveLength(1)
    await till.stripeSetup.connect(till.seller, {
      operationId: newId(),
      key: shop.stripe.addKey({ mode: 'live' }),
    })
    await poll(till)
    expect([await queue(), sent()]).toEqual([[], ['4000 succeeded']])
  })

  it.each([
    ['is sent once it is approved', true, 0],
    ['is due again if it is never approved', false, 1],
  ])('%s in the dashboard', async (_, isApproved, due) => {
    const { till, orderId } = await sold()
    const approve = shop.stripe.fail(/POST .*refunds$/, 'needs-approval')
    await refund(till, orderId, 0)
    await expect.poll(queue).toMatchObject([{ waitsFor: 'approval' }])
    if (isApproved) approve()
    shop.pass(16 * dayMs)
    await poll(till)
    expect([await queue(), sent().length, (await dueOf(orderId)).length]).toEqual([[], 1 - due, due])
  })

  it('shows that it is waiting for funds', async () => {
    const { till, orderId } = await sold()
    shop.stripe.holdRefunds(true)
    await refund(till, orderId, 0)
    await expect.poll(queue).toMatchObject([{ waitsFor: 'funds' }])
    shop.stripe.holdRefunds(false)
    await poll(till)
    expect(await queue()).toEqual([])
  })

  it('is due again, with an alert, if it fails later', async () => {
    const { till, orderId } = await sold()
    await refund(till, orderId, 0)
    await expect.poll(queue).toEqual([])
    shop.stripe.failRefund(shop.stripe.refunds()[0]?.id ?? '')
    await poll(till)
    await poll(await shop.start('T02'))
    expect(await dueOf(orderId)).toMatchObject([{ amountMinor: 40_00, method: 'card' }])
    expect(await alerts()).toMatchObject([
      { kind: 'refund-failed', amountMinor: 40_00, reason: 'expired_or_canceled_card' },
    ])
    await till.selling.paidBack(till.seller, step(orderId))
    await expect.poll(sent).toEqual(['4000 failed', '4000 succeeded'])
    expect(await dueOf(orderId)).toEqual([])
  })
})

describe('money that leaves without a till', () => {
  it('is shown to a manager after a refund in the dashboard, and never sent again', async () => {
    const { till, orderId, intentId } = await sold()
    shop.stripe.refundInDashboard(intentId, 40_00)
    await poll(till)
    expect(await alerts()).toMatchObject([{ kind: 'refunded', amountMinor: 40_00, orderId }])
    expect((await shop.order(orderId)).status).toBe('sold')
    await refusedWith('CANNOT_REFUND_CARD', refund(till, orderId, 0, { method: 'cash' }))
    await refund(till, orderId, 0)
    expect(await refusedWith('CANNOT_REFUND_CARD', refund(till, orderId, 1))).toMatchObject({
      why: 'refunded',
      leftMinor: 0,
    })
    await poll(till)
    expect(sent()).toEqual(['4000 succeeded'])
  })

  it('makes a refund due again if it only recorded a refund in the dashboard, which then fails', async () => {
    const { till, orderId, intentId } = await sold()
    shop.stripe.refundInDashboard(intentId, 40_00)
    await poll(till)
    await refund(till, orderId, 0)
    shop.stripe.refundInDashboard(intentId, 1_00)
    await poll(till)
    expect(await dueOf(orderId)).toEqual([])
    shop.stripe.failRefund(shop.stripe.refunds()[0]?.id ?? '')
    await poll(till)
    expect(await dueOf(orderId)).toMatchObject([{ amountMinor: 40_00 }])
    expect(await alerts()).toContainEqual(expect.objectContaining({ kind: 'refund-failed' }))
  })

  it('stops a refund that was recorded before the dashboard’s refund was noticed', async () => {
    const { till, orderId, intentId } = await sold()
    shop.stripe.refundInDashboard(intentId, 40_00)
    await refund(till, orderId, 0)
    await expect.poll(queue).toEqual([])
    expect([sent(), (await dueOf(orderId)).length]).toEqual([['4000 succeeded'], 1])
    await till.selling.paidBack(till.seller, step(orderId))
    await poll(till)
    expect([sent(), await dueOf(orderId)]).toEqual([['4000 succeeded'], []])
  })

  it('blocks refunds during a dispute, keeps the seats, and allows refunds once it is won', async () => {
    const { till, orderId, intentId } = await sold()
    shop.stripe.dispute(intentId)
    await poll(till)
    expect(await alerts()).toMatchObject([
      { kind: 'disputed', amountMinor: 80_00, respondBy: expect.any(String) },
    ])
    expect(await refusedWith('CANNOT_REFUND_CARD', refund(till, orderId, 0))).toMatchObject({
      why: 'disputed',
    })
    expect(await shop.venue.claims()).toHaveLength(2)
    await till.payments.dismiss(till.seller, { intentId, kind: 'disputed' })
    await poll(await shop.start('T02'))
    expect(await alerts()).toMatchObject([{ dismissed: { by: till.seller.username } }])
    shop.stripe.appealDispute(intentId)
    await poll(till)
    await refusedWith('CANNOT_REFUND_CARD', refund(till, orderId, 0, { method: 'cash' }))
    shop.stripe.closeDispute(intentId, 'won')
    await poll(till)
    await refund(till, orderId, 0)
    await expect.poll(sent).toEqual(['4000 succeeded'])
    expect(await alerts()).toEqual([])
  })

  it('is shown to a manager if only a part was captured in the dashboard', async () => {
    const till = await shop.start()
    const { orderId } = await shop.reserve(till, 0)
    const intentId = await shop.pay(await shop.emailLink(till, orderId))
    await till.stripe.call(api => api.paymentIntents.capture(intentId, { amount_to_capture: 10_00 }))
    await till.payments.check({ orderId })
    expect(await alerts()).toMatchObject([{ kind: 'refunded', amountMinor: 30_00 }])
  })

  it('is found after more than 30 days without a till, when its events are gone', async () => {
    const { till, intentId } = await sold()
    await poll(till)
    await till[Symbol.asyncDispose]()
    shop.stripe.refundInDashboard(intentId)
    shop.pass(40 * dayMs)
    await shop.start('T02')
    expect(await alerts()).toMatchObject([{ kind: 'refunded', amountMinor: 80_00 }])
  })
})

describe('a cancelled performance', () => {
  it('refunds every Stripe payment once, although its till crashes half way', async () => {
    const till = await shop.start()
    const sales = []
    for (let slot = 0; slot < 14; slot++) sales.push(await shop.sell(till, slot))
    const [disputed] = sales
    shop.stripe.dispute(disputed?.intentId ?? '')
    await poll(till)
    await till.events.cancel(till.seller, { eventId })
    await expect.poll(shop.venue.claims).toEqual([])
    expect(sent()).toEqual([])
    const answer = shop.stripe.fail(/POST .*refunds$/, 'hang', { times: 99 })
    const orderIds = sales.map(({ orderId }) => orderId)
    await till.payments.refundPerformance(till.seller, { eventId, operationId: newId(), orderIds })
    await expect
      .poll(() => shop.stripe.requests().filter(name => name === 'POST /v1/refunds').length)
      .toBeGreaterThan(3)
    till.crash()
    answer()
    await shop.start('T02')
    await expect.poll(() => shop.stored(keyspace.refundBatch)).toEqual([])
    expect(sent()).toEqual(Array(13).fill('4000 succeeded'))
    expect((await Promise.all(orderIds.map(dueOf))).map(due => due.length)).toEqual([1, ...Array(13).fill(0)])
  })
})
