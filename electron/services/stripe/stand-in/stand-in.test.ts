import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Stripe from 'stripe'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type StandIn, type StandInOptions, startStandIn } from '.'

const minute = 60_000
const day = 24 * 60 * minute
let now: number
let standIn: StandIn
let stripe: Stripe

const clientOf = (key: string) =>
  new Stripe(key, {
    host: '127.0.0.1',
    port: new URL(standIn.url).port,
    protocol: 'http',
    maxNetworkRetries: 0,
    telemetry: false,
  })

async function start(options: StandInOptions = {}) {
  standIn = await startStandIn({ now: () => now, limitsRate: false, ...options })
  stripe = clientOf(standIn.key)
}

async function restart(options: StandInOptions) {
  await standIn.close()
  await start(options)
}

beforeEach(() => {
  now = Date.UTC(2027, 0, 4)
  return start()
})
afterEach(() => standIn.close())

const refused = (call: Promise<unknown>, error: object) => expect(call).rejects.toMatchObject(error)
const sale = { amount: 2_500, currency: 'gbp' }
const create = (idempotencyKey: string, amount = 2_500) =>
  stripe.paymentIntents.create({ ...sale, amount }, { idempotencyKey })
const lines = (name = 'Hamlet') => [
  { quantity: 2, price_data: { currency: 'gbp', unit_amount: 1_250, product_data: { name } } },
]
const eventTypes = async () =>
  (await stripe.events.list({ limit: 100 })).data.map(event => event.type).reverse()

const createLink = (more: Partial<Stripe.PaymentLinkCreateParams> = {}) =>
  stripe.paymentLinks.create({
    line_items: lines(),
    payment_method_types: ['card'],
    managed_payments: { enabled: false },
    restrictions: { completed_sessions: { limit: 1 } },
    payment_intent_data: { capture_method: 'manual', metadata: { order: 'A' } },
    ...more,
  })
const createSession = (more: Stripe.Checkout.SessionCreateParams = {}) =>
  stripe.checkout.sessions.create({
    mode: 'payment',
    line_items: lines(),
    managed_payments: { enabled: false },
    ...more,
  })

async function authorised() {
  const page = await standIn.open((await createLink()).url)
  return String((await page.pay()).intentId)
}
const captured = async () => (await stripe.paymentIntents.capture(await authorised())).id

describe('keys', () => {
  it('refuses a revoked key without repeating it', async () => {
    standIn.revoke(standIn.key)
    await refused(stripe.events.list(), {
      statusCode: 401,
      message: expect.not.stringContaining(standIn.key),
    })
  })

  it('names a missing permission before it checks parameters', async () => {
    const restricted = clientOf(
      standIn.addKey({ lacks: ['rak_charge_write', 'terminal', 'checkout-sessions'] }),
    )
    await refused(restricted.refunds.create({ amount: -1 }), {
      statusCode: 403,
      message: expect.stringContaining("'rak_charge_write'"),
    })
    await refused(restricted.terminal.readers.list(), { statusCode: 403 })
    await refused(restricted.checkout.sessions.list(), { statusCode: 403 })
    expect((await restricted.refunds.list()).data).toEqual([])
    expect(() => standIn.addKey({ lacks: ['refund_wirte'] })).toThrow('no permission')
  })

  it('hides objects from other accounts and modes', async () => {
    const { id } = await create('a')
    const other = clientOf(standIn.addKey({ account: 'acct_other' }))
    for (const client of [other, clientOf(standIn.addKey({ mode: 'live' }))])
      await refused(client.paymentIntents.retrieve(id), { statusCode: 404, code: 'resource_missing' })
    expect(await clientOf(standIn.addKey()).paymentIntents.retrieve(id)).toMatchObject({ id })
    expect(await other.accounts.retrieveCurrent()).toMatchObject({
      id: 'acct_other',
      country: 'GB',
      default_currency: 'gbp',
    })
  })
})

describe('requests', () => {
  it('refuses another API version', () =>
    refused(stripe.events.list({}, { apiVersion: '2020-08-27' }), { statusCode: 400 }))

  it('refuses unknown, missing and invalid parameters', async () => {
    const post = (parameters: Record<string, unknown>) =>
      stripe.rawRequest('POST', '/v1/payment_intents', parameters)
    await refused(post({ ...sale, payment_method_types: ['card'] }), {
      code: 'parameter_unknown',
      param: 'payment_method_types',
    })
    await refused(post({ currency: 'gbp' }), { code: 'parameter_missing', param: 'amount' })
    await refused(post({ ...sale, amount: 99.5 }), { param: 'amount' })
    await refused(post({ ...sale, expand: ['latest_chrage'] }), { param: 'expand[0]' })
    await refused(post({ ...sale, metadata: { note: 'x'.repeat(501) } }), { param: 'metadata[note]' })
    expect(standIn.intents()).toEqual([])
  })

  it('pages newest first, and filters by time', async () => {
    for (const amount of [100, 200, 300]) {
      now += minute
      await create(`key ${amount}`, amount)
    }
    const amounts = (list: { amount: number }[]) => list.map(intent => intent.amount)
    expect(await stripe.paymentIntents.list({ limit: 2 })).toMatchObject({
      has_more: true,
      data: { length: 2 },
    })
    expect(amounts(await stripe.paymentIntents.list({ limit: 2 }).autoPagingToArray({ limit: 9 }))).toEqual([
      300, 200, 100,
    ])
    expect(
      amounts((await stripe.paymentIntents.list({ created: { gte: (now - minute) / 1_000 } })).data),
    ).toEqual([300, 200])
  })

  it.each([
    ['test', 25],
    ['live', 100],
  ] as const)('allows %s mode %i calls a second, and 25 for one endpoint', async (mode, most) => {
    await restart({ limitsRate: true })
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0)
    onTestFinished(() => clock.mockRestore())
    const client = clientOf(standIn.addKey({ mode }))
    const passing = async (path: string) => {
      const calls = await Promise.allSettled(
        Array.from({ length: 26 }, () => client.rawRequest('GET', `/v1/${path}`)),
      )
      return calls.filter(call => call.status === 'fulfilled').length
    }
    let passed = await passing('events')
    expect(passed).toBe(25)
    for (const path of ['refunds', 'charges', 'disputes', 'payment_links']) passed += await passing(path)
    expect(passed).toBe(most)
    await refused(client.events.list(), { statusCode: 429 })
    clock.mockReturnValue(1_000)
    expect(await passing('events')).toBe(25)
  })

  it('delays its answers', async () => {
    await restart({ delayMs: 200 })
    const started = performance.now()
    await stripe.events.list()
    expect(performance.now() - started).toBeGreaterThan(190)
  })

  it.each([
    ['lost-request', 0],
    ['lost-response', 1],
  ] as const)('cuts the connection for a %s', async (how, made) => {
    standIn.fail(/POST/, how, { times: Infinity })
    await refused(create('a'), { type: 'StripeConnectionError' })
    expect(standIn.intents()).toHaveLength(made)
  })

  it('keeps its state, key and port in a file', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'stand-in-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const file = join(folder, 'stripe.json')
    await restart({ file })
    const { key, url } = standIn
    const id = await authorised()
    await restart({ file })
    expect(standIn).toMatchObject({ key, url })
    expect(await stripe.paymentIntents.capture(id)).toMatchObject({ status: 'succeeded' })
    const second = await startStandIn({ file })
    await second.close()
    expect(second.url).not.toBe(url)
    expect(second.links()[0]?.url.startsWith(`${second.url}/`)).toBe(true)
  })
})

describe('idempotency keys', () => {
  it('replays an answer for 24 hours', async () => {
    const { id } = await create('a')
    now += day
    expect((await create('a')).id).toBe(id)
    now += minute
    expect((await create('a')).id).not.toBe(id)
  })

  it('refuses other parameters', async () => {
    await create('a')
    await refused(create('a', 900), { type: 'StripeIdempotencyError' })
  })

  it.each([
    [500, false],
    [500, true],
    [424, true],
  ] as const)('replays a %i (after acting: %s)', async (statusCode, after) => {
    standIn.fail(/POST/, statusCode, { after })
    await refused(create('a'), { statusCode })
    await refused(create('a'), { statusCode })
    expect(standIn.intents()).toHaveLength(after ? 1 : 0)
  })

  it('refuses a key that is in use', async () => {
    const release = standIn.fail(/POST/, 'hang')
    const first = create('a')
    await expect.poll(standIn.requests).toEqual(['POST /v1/payment_intents'])
    await refused(create('a'), { statusCode: 409 })
    release()
    expect(await first).toMatchObject(sale)
  })

  it('stores nothing for a 429 or invalid parameters', async () => {
    standIn.fail(/POST/, 429)
    await refused(create('a'), { statusCode: 429 })
    await refused(create('a', 0.5), { statusCode: 400 })
    expect(await create('a')).toMatchObject(sale)
  })
})

describe('payments', () => {
  it('has a minimum amount', async () => {
    await refused(create('a', 29), { code: 'amount_too_small' })
    await refused(stripe.paymentIntents.create({ amount: 49, currency: 'eur' }), { code: 'amount_too_small' })
    expect(await create('b', 30)).toMatchObject({ amount: 30 })
  })

  it('captures an authorisation once', async () => {
    const id = await authorised()
    expect(await stripe.paymentIntents.retrieve(id)).toMatchObject({
      status: 'requires_capture',
      amount_capturable: 2_500,
      metadata: { order: 'A' },
    })
    await stripe.paymentIntents.capture(id)
    await refused(stripe.paymentIntents.capture(id), { code: 'payment_intent_unexpected_state' })
    await refused(stripe.paymentIntents.cancel(id), { code: 'payment_intent_unexpected_state' })
    expect((await stripe.paymentIntents.list({ expand: ['data.latest_charge'] })).data).toMatchObject([
      {
        amount_received: 2_500,
        latest_charge: { captured: true, payment_method_details: { card: { last4: '4242' } } },
      },
    ])
  })

  it('lets an authorisation lapse after seven days', async () => {
    standIn.lapse(await authorised())
    const id = await authorised()
    now += 7 * day - minute
    expect(standIn.intents().map(intent => intent.status)).toEqual(['canceled', 'requires_capture'])
    now += minute
    await refused(stripe.paymentIntents.capture(id), { code: 'payment_intent_unexpected_state' })
    expect(standIn.intents().map(intent => intent.cancellation_reason)).toEqual(['expired', 'expired'])
  })

  it('makes no refund when an authorisation is cancelled or captured in part', async () => {
    const expand = ['latest_charge']
    const latest_charge = { paid: true, refunded: false, amount_refunded: 0 }
    expect(await stripe.paymentIntents.cancel(await authorised(), { expand })).toMatchObject({
      latest_charge,
    })
    expect(
      await stripe.paymentIntents.capture(await authorised(), { amount_to_capture: 900, expand }),
    ).toMatchObject({ amount: 2_500, amount_received: 900, latest_charge })
    expect(standIn.refunds()).toEqual([])
  })
})

describe('links and sessions', () => {
  it('closes a link at its limit, but lets sessions that are open be paid', async () => {
    const link = await createLink({ inactive_message: 'Already paid.', metadata: { order: 'A' } })
    for (const page of [await standIn.open(link.url), await standIn.open(link.url)]) await page.pay()
    expect(await standIn.open(link.url)).toMatchObject({
      isOpen: false,
      text: expect.stringContaining('Already paid.'),
    })
    await createSession()
    const paid = {
      status: 'complete',
      payment_status: 'unpaid',
      metadata: { order: 'A' },
      payment_intent: { status: 'requires_capture' },
    }
    expect(
      (await stripe.checkout.sessions.list({ payment_link: link.id, expand: ['data.payment_intent'] })).data,
    ).toMatchObject([paid, paid])
  })

  it('takes no payment once a link is deactivated and its session expired', async () => {
    const link = await createLink()
    const page = await standIn.open(link.url)
    await stripe.paymentLinks.update(link.id, { active: false })
    const id = String((await stripe.checkout.sessions.list({ status: 'open' })).data[0]?.id)
    await stripe.checkout.sessions.expire(id)
    await refused(stripe.checkout.sessions.expire(id), { statusCode: 400 })
    expect(await page.pay()).toEqual({ text: expect.stringContaining('expired') })
    expect((await standIn.open(link.url)).isOpen).toBe(false)
  })

  it('refuses a session that leaves Managed Payments to the account', () =>
    refused(stripe.checkout.sessions.create({ mode: 'payment', line_items: lines() }), {
      param: 'managed_payments',
    }))

  it('keeps a session open for 30 minutes to 24 hours', async () => {
    const lasting = (ms: number) => createSession({ expires_at: (now + ms) / 1_000 })
    for (const ms of [29 * minute, day + minute]) await refused(lasting(ms), { param: 'expires_at' })
    await lasting(30 * minute)
    now += 30 * minute
    expect(await eventTypes()).toEqual(['checkout.session.expired'])
  })

  it('allows another card after a decline, and then redirects', async () => {
    const { id, url } = await createSession({ success_url: `${standIn.url}/done?id={CHECKOUT_SESSION_ID}` })
    const page = await standIn.open(String(url))
    expect(await page.pay('declined')).toEqual({ text: expect.stringContaining('Your card was declined') })
    expect((await page.pay()).location).toBe(`${standIn.url}/done?id=${id}`)
    await page.pay()
    expect((await stripe.charges.list()).data.map(charge => charge.status)).toEqual(['succeeded', 'failed'])
  })

  it('shows the offer as text, labelled as a simulation', async () => {
    const link = await createLink({
      line_items: lines('<b>Tom & Jerry</b>'),
      custom_text: { submit: { message: '<i>No refunds' } },
      after_completion: {
        type: 'hosted_confirmation',
        hosted_confirmation: { custom_message: 'Tickets follow.' },
      },
    })
    const page = await standIn.open(link.url)
    expect(page.text).toMatch(/simulation.*2 × <b>Tom & Jerry<\/b>.*Total £25\.00 <i>No refunds/)
    expect((await page.pay()).text).toContain('Tickets follow.')
  })

  it('speaks German if the session does', async () => {
    const { url } = await createSession({ locale: 'de', cancel_url: standIn.url })
    expect((await standIn.open(String(url))).text).toMatch(/Gesamt 25,00.*Ohne Zahlung zurückgehen/)
  })
})

describe('refunds and disputes', () => {
  it('refunds no more than was captured', async () => {
    await refused(stripe.refunds.create({ payment_intent: await authorised() }), { statusCode: 400 })
    const payment_intent = await captured()
    standIn.refundInDashboard(payment_intent, 500)
    await refused(stripe.refunds.create({ payment_intent, amount: 2_001 }), { param: 'amount' })
    await stripe.refunds.create({ payment_intent, metadata: { refund: 'R' } })
    await refused(stripe.refunds.create({ payment_intent, amount: 1 }), { code: 'charge_already_refunded' })
    expect((await stripe.refunds.list({ payment_intent })).data).toMatchObject([
      { amount: 2_000, metadata: { refund: 'R' } },
      { amount: 500 },
    ])
  })

  it('holds a refund for lack of funds, and can fail it later', async () => {
    const payment_intent = await captured()
    standIn.holdRefunds(true)
    const refund = await stripe.refunds.create({ payment_intent })
    expect(refund).toMatchObject({ status: 'pending', pending_reason: 'insufficient_funds' })
    standIn.holdRefunds(false)
    expect((await stripe.refunds.retrieve(refund.id)).status).toBe('succeeded')
    standIn.failRefund(refund.id)
    expect(await eventTypes()).toEqual(
      expect.arrayContaining(['refund.created', 'refund.updated', 'refund.failed']),
    )
    expect(await stripe.refunds.create({ payment_intent })).toMatchObject({ amount: 2_500 })
  })

  it('makes a refund that it first refused, once that is approved', async () => {
    const payment_intent = await captured()
    const approve = standIn.fail(/refunds/, 'needs-approval')
    await refused(stripe.refunds.create({ payment_intent }), { code: 'approval_required' })
    expect(standIn.refunds()).toEqual([])
    approve()
    await expect.poll(standIn.refunds).toMatchObject([{ status: 'succeeded' }])
  })

  it('fails a pending refund when its payment is disputed, and refunds nothing during an appeal', async () => {
    const payment_intent = await captured()
    standIn.holdRefunds(true)
    await stripe.refunds.create({ payment_intent })
    standIn.dispute(payment_intent)
    expect(standIn.refunds()).toMatchObject([{ failure_reason: 'charge_for_pending_refund_disputed' }])
    standIn.appealDispute(payment_intent)
    expect((await eventTypes()).at(-1)).toBe('charge.dispute.updated')
    await refused(stripe.refunds.create({ payment_intent }), { code: 'charge_disputed' })
  })

  it.each([
    ['won', 'succeeded'],
    ['lost', 'charge_disputed'],
  ] as const)('blocks refunds during a dispute that is then %s', async (outcome, result) => {
    const payment_intent = await captured()
    const refund = () =>
      stripe.refunds.create({ payment_intent }).then(
        made => made.status,
        error => error.code,
      )
    standIn.dispute(payment_intent)
    expect(await refund()).toBe('charge_disputed')
    standIn.closeDispute(payment_intent, outcome)
    expect((await stripe.disputes.list({ payment_intent })).data).toMatchObject([
      { status: outcome, evidence_details: { due_by: expect.any(Number) } },
    ])
    expect(await refund()).toBe(result)
  })
})

it('lists events by type, with their objects as they were, for 30 days', async () => {
  const onEvent = vi.fn()
  await restart({ onEvent })
  await captured()
  expect(onEvent).toHaveBeenCalledTimes(3)
  const { data } = await stripe.events.list({
    types: ['payment_intent.amount_capturable_updated', 'checkout.session.completed'],
  })
  expect(data).toMatchObject([
    { data: { object: { status: 'complete' } } },
    { data: { object: { status: 'requires_capture' } } },
  ])
  now += 30 * day + minute
  expect(await eventTypes()).toEqual([])
})

describe('readers', () => {
  const locate = (address: { country: string; city?: string }) =>
    stripe.terminal.locations.create({
      display_name: 'Foyer',
      address: { line1: '1 High Street', postal_code: 'A1 1AA', ...address },
    })

  async function register(registration_code = 'simulated-wpe') {
    const location = await locate({ country: 'GB', city: 'Leeds' })
    return (await stripe.terminal.readers.create({ registration_code, location: location.id })).id
  }

  async function ask(
    reader: string,
    more: Partial<Stripe.PaymentIntentCreateParams> = {},
    process_config = {},
  ) {
    const { id } = await stripe.paymentIntents.create({
      ...sale,
      allowed_payment_method_types: ['card_present'],
      ...more,
    })
    await stripe.terminal.readers.processPaymentIntent(reader, { payment_intent: id, process_config })
    return id
  }
  const action = () => standIn.readers()[0]?.action
  const chargeOf = async (id: string) =>
    (await stripe.paymentIntents.retrieve(id, { expand: ['latest_charge'] })).latest_charge

  it('needs the parts of an address that its country requires', async () => {
    await refused(locate({ country: 'GB' }), { param: 'address[city]' })
    await refused(locate({ country: 'CA', city: 'Banff' }), { param: 'address[state]' })
    expect(await locate({ country: 'IE' })).toMatchObject({ display_name: 'Foyer' })
  })

  it('registers only known codes, and deletes readers', async () => {
    await refused(register('wrong-code'), { param: 'registration_code' })
    await stripe.terminal.readers.del(await register())
    expect((await stripe.terminal.readers.list()).data).toEqual([])
  })

  it('declines a card, and takes another for the same PaymentIntent', async () => {
    const reader = await register()
    const payment_intent = await ask(reader, {}, { skip_tipping: true, enable_customer_cancellation: true })
    const again = () => stripe.terminal.readers.processPaymentIntent(reader, { payment_intent })
    await stripe.testHelpers.terminal.readers.presentPaymentMethod(reader, {
      card_present: { number: '4000000000009995' },
    })
    expect(action()).toMatchObject({
      status: 'failed',
      failure_code: 'card_declined',
      api_error: { decline_code: 'insufficient_funds' },
    })
    await again()
    await stripe.testHelpers.terminal.readers.presentPaymentMethod(reader)
    expect(await chargeOf(payment_intent)).toMatchObject({
      captured: true,
      payment_method_details: { card_present: { receipt: { account_type: 'credit' } } },
    })
    await refused(again(), { code: 'intent_invalid_state' })
  })

  it('takes a card by phone only if the PaymentIntent allows cards', async () => {
    const reader = await register()
    await refused(ask(reader, {}, { moto: true }), { param: 'payment_intent' })
    const id = await ask(reader, { allowed_payment_method_types: ['card'] }, { moto: true })
    standIn.present(reader)
    expect(await chargeOf(id)).toMatchObject({ payment_method_details: { type: 'card' } })
  })

  it('can be cancelled from either side, but not during authorisation', async () => {
    const reader = await register()
    await ask(reader)
    standIn.present(reader, 'cancel')
    expect(action()).toMatchObject({ failure_code: 'customer_canceled' })
    await ask(reader)
    expect(await stripe.terminal.readers.cancelAction(reader)).toMatchObject({ action: null })
    await ask(reader)
    standIn.setReader(reader, 'authorising')
    await refused(stripe.terminal.readers.cancelAction(reader), { code: 'terminal_reader_busy' })
  })

  it('does not charge a PaymentIntent that was cancelled meanwhile', async () => {
    const reader = await register()
    await stripe.paymentIntents.cancel(await ask(reader))
    standIn.present(reader)
    expect(standIn.intents()).toMatchObject([{ status: 'canceled', latest_charge: null }])
  })

  it('refuses when offline, and in a foreign currency', async () => {
    const reader = await register()
    await refused(ask(reader, { currency: 'eur' }), { param: 'currency' })
    standIn.setReader(reader, 'offline')
    await refused(ask(reader), { code: 'terminal_reader_offline' })
  })

  it('can hide a success behind a timeout and a connection error', async () => {
    const reader = await register()
    standIn.setReader(reader, 'timing-out')
    await refused(ask(reader), { code: 'terminal_reader_timeout' })
    standIn.present(reader, 'connection-error')
    expect(action()).toMatchObject({ status: 'failed', failure_code: 'connection_error' })
    expect(standIn.intents()).toMatchObject([{ status: 'succeeded' }])
  })

  it('declines Interac if the payment is to be captured later', async () => {
    await restart({ country: 'CA' })
    const reader = await register()
    await ask(reader, {
      currency: 'cad',
      capture_method: 'manual',
      allowed_payment_method_types: ['card_present', 'interac_present'],
    })
    standIn.present(reader, 'interac')
    expect(action()).toMatchObject({ failure_code: 'card_declined' })
  })

  it('refunds Interac only at a reader', async () => {
    await restart({ country: 'CA' })
    const reader = await register()
    const payment_intent = await ask(reader, {
      currency: 'cad',
      allowed_payment_method_types: ['card_present', 'interac_present'],
    })
    standIn.present(reader, 'interac')
    await refused(stripe.refunds.create({ payment_intent }), {
      message: expect.stringContaining('in person'),
    })
    await stripe.terminal.readers.refundPayment(reader, {
      payment_intent,
      amount: 500,
      metadata: { refund: 'R' },
    })
    expect(standIn.refunds()).toEqual([])
    standIn.present(reader, 'interac')
    expect(standIn.refunds()).toMatchObject([
      { id: action()?.refund_payment?.refund, amount: 500, metadata: { refund: 'R' } },
    ])
  })
})
