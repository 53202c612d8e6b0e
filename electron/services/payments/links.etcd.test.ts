import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { keyspace } from '../../data/keyspace'
import { codeOf, refusedWith } from '../../tools/testing/refused'
import { stripeVenueForEachTest } from '../../tools/testing/stripe-venue'
import { cash, held, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { orderWriter } from '../mail/order-letter'

const shop = stripeVenueForEachTest()
const { eventId, hall } = smallVenue
const hourMs = 3_600_000

const step = (orderId: string) => ({ orderId, operationId: newId() })
const intents = () => shop.stripe.intents().map(({ status }) => status)
const links = () => shop.stored(keyspace.paymentRequest)
const mails = async () => (await shop.stored(keyspace.mail)).map(({ kind }) => kind).sort()

/** A reservation for two seats with an emailed link. The till's job is stopped, so the test decides when Stripe is asked. */
async function linked() {
  const till = await shop.start()
  await till.paymentsJob.close()
  const { orderId } = await shop.reserve(till, 0, 1)
  return { till, orderId, link: await shop.emailLink(till, orderId) }
}

/** Lets enough time pass for a poll, and runs the till's job. */
async function poll(till: TestTerminal) {
  shop.pass(11 * 60_000)
  await till.caughtUp()
  await till.paymentsJob.look()
}

describe('a payment link', () => {
  it('sells the order once another till has polled Stripe, and emails the tickets', async () => {
    const { orderId, link } = await linked()
    const other = await shop.start('T02')
    const intentId = await shop.pay(link)
    expect(intents()).toEqual(['requires_capture'])
    await poll(other)
    expect(await shop.order(orderId)).toMatchObject({
      status: 'sold',
      payments: [
        { method: 'card', status: 'captured', amountMinor: 80_00, reference: intentId, cardLastFour: '4242' },
      ],
    })
    expect(shop.stripe.intents()).toMatchObject([
      { status: 'succeeded', amount_received: 80_00, currency: 'eur' },
    ])
    expect(await links()).toEqual([])
    expect(await mails()).toEqual(['order', 'order'])
  })

  it('pays an invoice', async () => {
    const till = await shop.start()
    const { basket: _, ...sale } = await held(till, 0)
    const dueAt = new Date(shop.clock.now() + 72 * hourMs).toISOString()
    const { orderId } = (
      await till.selling.invoice(till.seller, {
        ...sale,
        dueAt,
        to: { name: 'A School', street: '1 High Street', postalCode: 'D02', city: 'Dublin', country: 'IE' },
      })
    ).order
    await shop.pay(await shop.emailLink(till, orderId))
    await till.payments.check({ orderId })
    expect((await shop.order(orderId)).status).toBe('sold')
  })

  it('is sent again instead of being replaced', async () => {
    const { till, orderId, link } = await linked()
    expect((await shop.emailLink(till, orderId)).url).toBe(link.url)
    expect(shop.stripe.links()).toHaveLength(1)
  })

  it('is closed, with its open pages, when the order is paid at the counter', async () => {
    const till = await shop.start()
    const { orderId } = await shop.reserve(till, 0)
    const link = await shop.emailLink(till, orderId)
    const page = await shop.stripe.open(link.url)
    await till.selling.collect(till.seller, { ...step(orderId), payments: cash(40_00) })
    await expect.poll(links).toEqual([])
    expect((await page.pay()).intentId).toBeUndefined()
    expect((await shop.stripe.open(link.url)).text).toContain('no longer valid')
  })

  it('still works after a card has been declined at the counter', async () => {
    const { till, orderId, link } = await linked()
    const card = [{ method: 'card' as const, amountMinor: 80_00 }]
    const { payments } = await till.selling.collect(till.seller, { ...step(orderId), payments: card })
    await till.payments.check({ orderId })
    const paymentId = payments[0]?.paymentId ?? ''
    await till.selling.settlePayment(till.seller, {
      ...step(orderId),
      paymentId,
      by: 'device',
      outcome: 'not-charged',
    })
    await shop.pay(link)
    await till.payments.check({ orderId })
    expect((await shop.order(orderId)).status).toBe('sold')
  })

  it('sends the tickets to a corrected address only, and never in the email with the link', async () => {
    const { till, orderId, link } = await linked()
    await till.payments.emailLink(till.seller, { ...step(orderId), address: 'right@example.test' })
    await shop.pay(link)
    await till.payments.check({ orderId })
    const writer = orderWriter({ ...till, pdf: () => expect.unreachable(), codedTickets: () => [] })
    const sent = []
    for (const { state, address, data } of await shop.stored(keyspace.mail)) {
      const letter =
        state === 'waiting' &&
        (await writer.write(data, { language: 'en', region: undefined, timeZone: 'UTC' }))
      if (letter) sent.push(`${address}: ${letter.subject.slice(0, 12)}`)
    }
    expect(sent).toEqual(['right@example.test: Your tickets'])
    expect((await shop.stored(keyspace.mail)).filter(({ state }) => state === 'dropped')).toHaveLength(2)
  })

  it('keeps an overdue reservation until Stripe has been asked', async () => {
    const { till, orderId } = await linked()
    const reachable = shop.stripe.fail(/./, 'lost-request', { times: Number.POSITIVE_INFINITY })
    shop.pass(25 * hourMs)
    await till.caughtUp()
    expect(await codeOf(held(till, 0))).toBe('SEAT_TAKEN')
    await refusedWith('STRIPE_FAILED', till.payments.check({ orderId }))
    reachable()
    await shop.start('T02')
    await expect.poll(links).toEqual([])
    await till.caughtUp()
    await held(till, 0)
    expect((await shop.order(orderId)).status).toBe('released')
  })

  it('is refused without an address, for a paid order, and for an expired reservation', async () => {
    const till = await shop.start()
    const [paid, open] = [await shop.sell(till, 0), await shop.reserve(till, 1)]
    await refusedWith('ORDER_IS', shop.emailLink(till, paid.orderId))
    await refusedWith('NO_MAIL_ADDRESS', till.payments.emailLink(till.seller, step(open.orderId)))
    shop.pass(25 * hourMs)
    await refusedWith('RESERVATION_OVERDUE', shop.emailLink(till, open.orderId))
    expect(shop.stripe.links()).toHaveLength(1)
  })

  it('is refused for a balance below Stripe’s minimum', async () => {
    const till = await shop.start()
    const { orderId } = await shop.reserve(till, 0)
    await till.selling.deposit(till.seller, { ...step(orderId), payments: cash(39_70) })
    expect(await refusedWith('BELOW_STRIPE_MINIMUM', shop.emailLink(till, orderId))).toEqual({
      minimumMinor: 50,
      currency: 'EUR',
    })
  })

  it('survives status 429, and reports status 500 without storing anything', async () => {
    const till = await shop.start()
    const { orderId } = await shop.reserve(till, 0)
    shop.stripe.fail(/POST .*payment_links$/, 500)
    expect(await refusedWith('STRIPE_FAILED', shop.emailLink(till, orderId))).toEqual({ why: 'failing' })
    expect([await links(), await mails()]).toEqual([[], []])
    shop.stripe.fail(/POST .*payment_links$/, 429, { times: 2 })
    await shop.emailLink(till, orderId)
    expect(await links()).toHaveLength(1)
  })

  it('does not delay cash sales while Stripe hangs', async () => {
    const till = await shop.start()
    const { orderId } = await shop.reserve(till, 0)
    await shop.pay(await shop.emailLink(till, orderId))
    const answer = shop.stripe.fail(/capture$/, 'hang', { times: 9 })
    const checking = till.payments.check({ orderId })
    await expect.poll(async () => (await shop.order(orderId)).status).toBe('paying')
    const { basket: _, ...sale } = await held(till, 5)
    expect((await till.selling.commit(till.seller, { ...sale, payments: cash(40_00) })).order.status).toBe(
      'sold',
    )
    expect(intents()).toEqual(['requires_capture'])
    answer()
    await checking
  })
})

describe('the races', () => {
  it('sells a reservation that has expired but still has its seats', async () => {
    const { orderId, link } = await linked()
    shop.pass(25 * hourMs)
    await shop.pay(link)
    await shop.start('T02')
    expect((await shop.order(orderId)).status).toBe('sold')
    expect(intents()).toEqual(['succeeded'])
  })

  it.each<[string, (till: TestTerminal, orderId: string) => Promise<unknown>]>([
    ['a release', (till, id) => till.selling.releaseReservation(till.seller, { ...step(id), why: 'let-go' })],
    ['a cancellation', till => till.events.cancel(till.seller, { eventId })],
    [
      'a new price',
      (till, id) =>
        till.selling.changeReservation(till.seller, {
          ...step(id),
          without: [{ eventId, areaId: hall.areaId, slot: 1 }],
        }),
    ],
    [
      'a payment at the counter',
      (till, id) => till.selling.collect(till.seller, { ...step(id), payments: cash(80_00) }),
    ],
    [
      'the counter has begun a card payment',
      (till, id) =>
        till.selling.collect(till.seller, {
          ...step(id),
          payments: [{ method: 'card', amountMinor: 80_00 }],
        }),
    ],
    ['the performance', async () => shop.pass(9 * 24 * hourMs)],
  ])('takes nothing, and says so, if the link is paid after %s', async (_, change) => {
    const { till, orderId, link } = await linked()
    await change(till, orderId)
    await shop.pay(link)
    await till.caughtUp()
    await till.payments.check({ orderId })
    expect(intents()).toEqual(['canceled'])
    expect((await shop.order(orderId)).payments.filter(({ stripe }) => stripe)).toEqual([])
    expect(await mails()).toEqual(['order', 'payment-not-taken'])
    expect(await links()).toEqual([])
  })

  it('refuses the cashier once the link’s payment has secured the order', async () => {
    const { till, orderId, link } = await linked()
    await shop.pay(link)
    const answer = shop.stripe.fail(/capture$/, 'hang')
    const checking = till.payments.check({ orderId })
    await expect.poll(async () => (await shop.order(orderId)).status).toBe('paying')
    const card = [{ method: 'card' as const, amountMinor: 80_00 }]
    await refusedWith('ORDER_IS', till.selling.collect(till.seller, { ...step(orderId), payments: card }))
    answer()
    await checking
    expect((await shop.order(orderId)).payments).toMatchObject([{ status: 'captured' }])
  })

  it('alerts a manager if a supervisor declares a payment not charged while it is being captured', async () => {
    const { till, orderId, link } = await linked()
    const intentId = await shop.pay(link)
    const answer = shop.stripe.fail(/capture$/, 'hang')
    const checking = till.payments.check({ orderId })
    await expect.poll(async () => (await shop.order(orderId)).status).toBe('paying')
    const paymentId = (await shop.order(orderId)).payments[0]?.paymentId ?? ''
    const word = { paymentId, outcome: 'not-charged', by: 'supervisor', reason: 'It takes too long' } as const
    await till.selling.settlePayment(till.seller, { ...step(orderId), ...word })
    answer()
    await checking
    expect([(await shop.order(orderId)).status, intents()]).toEqual(['reserved', ['succeeded']])
    expect(await shop.stored(keyspace.paymentAlert)).toMatchObject([
      { kind: 'no-order', intentId, orderId, amountMinor: 80_00 },
    ])
  })

  it('cancels the second payment if one link is paid twice', async () => {
    const { till, orderId, link } = await linked()
    for (const page of [await shop.stripe.open(link.url), await shop.stripe.open(link.url)]) await page.pay()
    await till.payments.check({ orderId })
    expect(intents()).toEqual(['succeeded', 'canceled'])
    expect(await mails()).toEqual(['order', 'order', 'payment-not-taken'])
  })

  it('makes one sale and one email if several tills poll at once', async () => {
    const { orderId, link } = await linked()
    const tills = [await shop.start('T02'), await shop.start('T03'), await shop.start('T04')]
    await shop.pay(link)
    await Promise.all(tills.map(poll))
    await expect.poll(links).toEqual([])
    const { status, payments, steps } = await shop.order(orderId)
    expect([status, payments.length, steps?.map(({ action }) => action)]).toEqual([
      'sold',
      1,
      ['payment-begun', 'sale'],
    ])
    expect(await mails()).toEqual(['order', 'order'])
  })

  it.each([
    ['before', 'lost-request', 'requires_capture'],
    ['after', 'lost-response', 'succeeded'],
  ] as const)('lets another till finish if a till dies %s the capture', async (_, fault, status) => {
    const { till, orderId, link } = await linked()
    await shop.pay(link)
    shop.stripe.fail(/capture$/, fault, { times: 2 })
    await refusedWith('STRIPE_FAILED', till.payments.check({ orderId }))
    till.crash()
    expect([(await shop.order(orderId)).status, ...intents()]).toEqual(['paying', status])
    await shop.start('T02')
    expect([(await shop.order(orderId)).status, ...intents()]).toEqual(['sold', 'succeeded'])
    expect(await mails()).toEqual(['order', 'order'])
  })

  it.each(['before', 'after'])(
    'sends a new link if the authorisation lapses %s the order is secured',
    async when => {
      const { till, orderId, link } = await linked()
      const intentId = await shop.pay(link)
      if (when === 'after') {
        shop.stripe.fail(/capture$/, 'lost-request', { times: 2 })
        await refusedWith('STRIPE_FAILED', till.payments.check({ orderId }))
      }
      shop.stripe.lapse(intentId)
      await till.payments.check({ orderId })
      expect((await shop.order(orderId)).status).toBe('reserved')
      expect(await mails()).toEqual(['order', 'order', 'payment-not-taken'])
      const [next = link] = await links()
      await shop.pay(next)
      await till.payments.check({ orderId })
      expect([(await shop.order(orderId)).status, ...intents()]).toEqual(['sold', 'canceled', 'succeeded'])
    },
  )

  it('makes one link if Stripe’s response is lost and the call is repeated', async () => {
    const till = await shop.start()
    const { orderId, operationId } = step((await shop.reserve(till, 0)).orderId)
    shop.stripe.fail(/POST .*payment_links$/, 'lost-response', { times: 2 })
    expect(await refusedWith('STRIPE_FAILED', shop.emailLink(till, orderId, operationId))).toEqual({
      why: 'unreachable',
    })
    const { url } = await shop.emailLink(till, orderId, operationId)
    expect(shop.stripe.links()).toMatchObject([{ url }])
  })

  it('polls each minute for an hour after a link, and otherwise every ten minutes', async () => {
    const till = await shop.start()
    const pollsAfter = async (minutes: number) => {
      const polls = () => shop.stripe.requests().filter(name => name === 'GET /v1/events').length
      const before = polls()
      shop.pass(minutes * 60_000)
      await till.paymentsJob.look()
      return polls() - before
    }
    expect([await pollsAfter(9), await pollsAfter(2)]).toEqual([0, 1])
    await shop.emailLink(till, (await shop.reserve(till, 0)).orderId)
    await till.caughtUp()
    expect([await pollsAfter(1.1), await pollsAfter(60), await pollsAfter(2)]).toEqual([1, 1, 0])
  })
})
