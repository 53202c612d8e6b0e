import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Event } from '#shared/events/event'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { startFaultProxy } from '../../tools/testing/fault-proxy'
import { claims, formFor, intents, mails, order, payAtStripe } from '../../tools/testing/shop-orders'
import { type ShopVenue, startShopVenue } from '../../tools/testing/shop-venue'
import { seats } from '../../tools/testing/terminal'
import { told } from '../../tools/testing/told'
import { smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

const { eventId } = smallVenue
const minuteMs = 60_000
const idOf = ({ token }: { token: string }) => token.split('~')[0] ?? ''

/** The kinds of key that contain the buyer's name or email address. */
async function naming({ keys }: ShopVenue) {
  const kinds = [
    keyspace.order,
    keyspace.user,
    keyspace.email,
    keyspace.mail,
    keyspace.paymentRequest,
    keyspace.audit,
  ]
  const all = (await Promise.all(kinds.map(kind => allUnder(keys, kind.prefix())))).flat()
  const found = all.filter(({ key, value }) => /nora\b|keane/i.test(key + value))
  return [...new Set(found.map(({ key }) => key.split(':')[0]))]
}

it('creates an order in one transaction with its Checkout Session or its email, so a kill cannot separate them', async () => {
  await using venue = await startShopVenue()
  const gift = { code: 'GIFT-1234-5678', amountMinor: 40_00, currency: 'EUR' }
  await venue.staff.codes.issueGift({ operationId: newId(), ...gift })
  const byCard = idOf(await order(venue.visitor(), seats(0)))
  const byGift = idOf(await order(venue.visitor(), seats(1), { codes: [gift.code] }))
  const createdAt = async (prefix: string) => (await allUnder(venue.keys, prefix))[0]?.createRevision
  expect([
    await createdAt(keyspace.paymentRequest.key(byCard)),
    await createdAt(keyspace.mail.prefix(byGift)),
  ]).toEqual([await createdAt(keyspace.order.key(byCard)), await createdAt(keyspace.order.key(byGift))])
})

it('gives the same order and payment page when `pay` is repeated after the cluster’s response was lost', async () => {
  await using proxy = await startFaultProxy((await workerCluster()).endpoints[0] ?? '')
  await using venue = await startShopVenue({}, undefined, { endpoints: [proxy.address] })
  const visitor = venue.visitor()
  const form = await formFor(visitor, seats(0))
  const answerStripe = venue.stripe.fail(/POST .*sessions$/, 'hang')
  const asked = venue.stripe.requests().length
  const first = visitor.pay(form).catch(({ code }) => code)
  await expect.poll(() => venue.stripe.requests().slice(asked)).toContain('POST /v1/checkout/sessions')
  proxy.dropNextAnswer()
  answerStripe()
  await expect.poll(() => venue.keys.get(keyspace.order.key(form.orderId))).toBeDefined()
  venue.pass(10_000)
  proxy.cut()
  expect(await first).toBe('OUTCOME_UNKNOWN')
  await proxy.resume()
  await expect
    .poll(() => visitor.pay(form).then(({ payUrl }) => payUrl))
    .toBe(venue.stripe.sessions()[0]?.url)
  expect(venue.stripe.sessions()).toHaveLength(1)
})

it('has its Checkout Sessions checked by the audit', async () => {
  await using venue = await startShopVenue()
  const key = keyspace.paymentRequest.key(idOf(await order(venue.visitor(), seats(0))))
  const { value = '' } = (await venue.keys.get(key)) ?? {}
  const store = (text: string) => venue.keys.txn({ compare: [], success: [put(key, text)] })
  await store(value.replace('"giftMinor":0', '"giftMinor":-1'))
  expect((await auditKeyspace(venue.keys)).violations).toMatchObject([{ keys: [key] }])
  await store(value)
})

it('never gives out the link of somebody else’s order', async () => {
  await using venue = await startShopVenue()
  const orderId = idOf(await order(venue.visitor(), seats(0)))
  const stranger = venue.visitor()
  const form = await formFor(stranger, seats(1))
  await expect(stranger.pay({ ...form, orderId })).rejects.toMatchObject({ code: 'HOLD_EXPIRED' })
  expect((await stranger.visit({})).orders).toEqual([])
})

it('stores nothing about a customer until they pay, and nothing after they are erased', async () => {
  await using venue = await startShopVenue()
  const visitor = venue.visitor()
  const [paid, late] = [await order(visitor, seats(0)), await order(visitor, seats(1))]
  const listed = async () => JSON.stringify(await told(venue.staff.pickUps.list({ eventId })))
  expect([await naming(venue), (await listed()).includes(idOf(late))]).toEqual([[], false])

  await payAtStripe(venue, paid)
  await visitor.order({ token: paid.token })
  expect(await naming(venue)).toEqual(['order', 'user', 'email'])
  expect(await listed()).toContain(idOf(paid))
  await payAtStripe(venue, late)
  await venue.staff.orders.releaseReservation({ orderId: idOf(late), operationId: newId() })
  await expect.poll(() => mails(venue)).toContain('payment-not-taken')

  const [customer] = (await venue.staff.customers.find({ text: 'Keane', limit: 2 })).customers
  await venue.staff.customerRecords.erase({ username: customer?.username ?? '', operationId: newId() })
  expect([await naming(venue), await mails(venue)]).toEqual([[], []])
})

async function changeEvent({ keys }: ShopVenue, change: Partial<Event>) {
  const { event } = keyspace
  const stored = event.read((await keys.get(event.key(eventId))) ?? expect.unreachable())
  await keys.txn({ compare: [], success: [put(event.key(eventId), event.encode({ ...stored, ...change }))] })
}

const overtaken: Record<string, (venue: ShopVenue, orderId: string) => unknown> = {
  'staff release the order': ({ staff }, orderId) =>
    staff.orders.releaseReservation({ orderId, operationId: newId() }),
  'staff take cash for the order': ({ staff }, orderId) =>
    staff.orders.collect({
      orderId,
      operationId: newId(),
      payments: [{ method: 'cash', amountMinor: 40_00, tenderedMinor: 40_00 }],
    }),
  'the performance is cancelled': venue => changeEvent(venue, { status: 'cancelled' }),
  'the performance ends': venue => changeEvent(venue, { start: '2020-01-01T19:00:00.000Z' }),
}

it.each(Object.entries(overtaken))(
  'charges nothing if %s while the customer is paying',
  async (_, overtake) => {
    await using venue = await startShopVenue()
    const visitor = venue.visitor()
    const made = await order(visitor, seats(0))
    // The till tries to close the page, but the customer is quicker.
    const letClose = venue.stripe.fail(/expire$/, 'hang')
    await overtake(venue, idOf(made))
    await expect.poll(() => venue.stripe.requests().join()).toContain('/expire')
    await payAtStripe(venue, made)
    letClose()
    await expect.poll(() => mails(venue)).toEqual(['payment-not-taken'])
    expect([intents(venue), (await visitor.order({ token: made.token })).payUrl]).toEqual([
      ['4000 canceled'],
      undefined,
    ])
  },
)

it('keeps overdue seats until Stripe has said whether they were paid for', async () => {
  await using venue = await startShopVenue()
  const made = await order(venue.visitor(), seats(0))
  await order(venue.visitor(), seats(1))
  const paidSession = new RegExp(`${venue.stripe.sessions()[0]?.id}|events|payment_intents`)
  const recover = venue.stripe.fail(paidSession, 500, { times: 1_000 })
  await payAtStripe(venue, made)
  venue.pass(16 * minuteMs)
  await expect.poll(() => claims(venue)).toBe(1)
  recover()
  venue.pass(minuteMs)
  await expect.poll(() => mails(venue)).toEqual(['order'])
  expect([intents(venue), await claims(venue)]).toEqual([['4000 succeeded'], 1])
})

it('does not pass Stripe’s rate limit on to the visitor', async () => {
  await using venue = await startShopVenue()
  // That is more than an ordinary call puts up with.
  venue.stripe.fail(/POST .*sessions$/, 429, { times: 6 })
  expect((await order(venue.visitor(), seats(0))).payUrl).toBeDefined()
})
