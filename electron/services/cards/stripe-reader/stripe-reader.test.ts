import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { openClient, type StripeCall } from '../../stripe/client'
import { type StandIn, startStandIn } from '../../stripe/stand-in'
import type { CardTraceMark, Task } from '../driver'
import { stripeReaderDriver } from '.'
import { listReaders, presentTestCard, registerReader } from './readers'

let stripe: StandIn
let call: StripeCall
let readerId: string
const register = (code: string) =>
  registerReader(call, {
    code,
    label: 'T01',
    venue: { name: 'Harbour', address: '1 Quay', city: 'Halifax', state: 'NS', postalCode: 'B3H 1A1' },
    mark: 'house',
  })

beforeEach(async () => {
  stripe = await startStandIn({ country: 'CA', limitsRate: false })
  call = await openClient(stripe.key, stripe.url)
  readerId = (await register('simulated-wpe')).readerId
})
afterEach(() => stripe.close())

const sale: Task = { does: 'charge', amountMinor: 2_400, currency: 'CAD', metadata: { payment: 'one' } }

function begin(task = sale, patience = {}) {
  const closing = new AbortController().signal
  const driver = stripeReaderDriver({ call, readerId, closing, patience: { pollMs: 5, ...patience } })
  const [abort, byPhone] = [new AbortController(), new AbortController()]
  const seen = { status: '', receipt: [] as string[], mark: { deviceId: '' } as CardTraceMark }
  const listener = {
    abort: abort.signal,
    byPhone: byPhone.signal,
    status: (status: string) => void Object.assign(seen, { status }),
    receipt: (receipt: string[]) => void Object.assign(seen, { receipt }),
    beginning: async (mark: CardTraceMark) => void Object.assign(seen, { mark }),
  }
  return {
    seen,
    abort,
    byPhone,
    outcome: driver.carryOut(task, listener),
    findOut: () => driver.findOut(task, seen.mark, listener),
    shows: (status = 'present-card') =>
      vi.waitUntil(() => seen.status === status, { interval: 5, timeout: 10_000 }),
  }
}

const statuses = () => stripe.intents().map(({ status }) => status)
const asked = (name: RegExp) => stripe.requests().filter(request => name.test(request)).length

async function presenting(card: Parameters<StandIn['present']>[1], task = sale) {
  const { shows, outcome } = begin(task)
  await shows()
  stripe.present(readerId, card)
  return outcome
}

it('registers readers at one location, and passes on why a code is wrong', async () => {
  await register('simulated-s700')
  await expect(register('wrong')).rejects.toMatchObject({ data: { message: expect.stringMatching(/code/) } })
  expect(await listReaders(call)).toHaveLength(2)
  expect(asked(/POST .*locations/)).toBe(1)
})

it('charges a card and prints its receipt', async () => {
  const { shows, outcome, seen } = begin()
  await shows()
  await presentTestCard(call, readerId, true)
  const { intentId } = seen.mark
  expect(await outcome).toEqual({
    is: 'done',
    reference: intentId,
    cardLastFour: '4242',
    stripe: { intentId },
  })
  expect(stripe.intents()).toMatchObject([{ amount: 2_400, metadata: sale.metadata, status: 'succeeded' }])
  expect(seen.receipt.join('\n')).toMatch(/Visa Credit \*{4} 4242\nCAD 24.00\nAccount credit\nAID +A0+31010/)
})

it('cancels a declined or abandoned payment, and lets the next attempt succeed', async () => {
  expect(await presenting('declined')).toEqual({ is: 'not-done', why: 'declined', code: 'generic_decline' })
  expect(await presenting('cancel')).toMatchObject({ why: 'aborted' })
  expect(await begin(sale, { cardMs: 0 }).outcome).toMatchObject({ why: 'aborted' })
  expect(await presenting('good')).toMatchObject({ is: 'done' })
  expect(statuses()).toEqual(['canceled', 'canceled', 'canceled', 'succeeded'])
})

it('believes the PaymentIntent when the reader reports a broken connection', async () => {
  expect(await presenting('connection-error')).toMatchObject({ is: 'done' })
})

it('waits for a reader that is too busy to abort, and reports the charge', async () => {
  const { shows, outcome, abort } = begin()
  await shows()
  stripe.setReader(readerId, 'authorising')
  abort.abort()
  await vi.waitUntil(() => asked(/cancel_action/) > 1, 10_000)
  stripe.present(readerId)
  expect(await outcome).toMatchObject({ is: 'done' })
})

it('stops a reader that got the request although it timed out', async () => {
  stripe.setReader(readerId, 'timing-out')
  expect(await begin().outcome).toMatchObject({ why: 'reader-offline' })
  expect(statuses()).toEqual(['canceled'])
})

it('gives no answer while Stripe is silent, and finds the charge afterwards', async () => {
  const { shows, outcome, findOut } = begin(sale, { answerMs: 1_000 })
  await shows()
  const end = stripe.fail(/./, 'hang', { times: Infinity })
  stripe.present(readerId)
  expect(await outcome).toEqual({ is: 'no-answer' })
  end()
  expect(await findOut()).toMatchObject({ is: 'done' })
})

it('does not take over a reader that is waiting for another till’s customer', async () => {
  const first = begin()
  await first.shows()
  expect(await begin().outcome).toMatchObject({ why: 'busy' })
  first.abort.abort()
  expect(await first.outcome).toMatchObject({ why: 'aborted' })
  expect([statuses(), stripe.readers()[0]?.action]).toEqual([['canceled'], null])
})

it('says why nothing could be charged', async () => {
  const why = async (task = sale) => begin(task).outcome
  expect(await why({ ...sale, amountMinor: 49 })).toMatchObject({ why: 'too-small' })
  expect(await why({ ...sale, currency: 'USD' })).toMatchObject({ why: 'currency' })
  stripe.setReader(readerId, 'offline')
  expect(await why()).toMatchObject({ why: 'reader-offline' })
  await call(api => api.terminal.readers.del(readerId))
  expect(await why()).toMatchObject({ why: 'reader-unknown' })
  stripe.revoke(stripe.key)
  expect(await why()).toMatchObject({ why: 'stripe', stripe: { why: 'key-revoked' } })
  expect(statuses()).toEqual([])
})

it('rides out status 429, and is not held up by a stored status 500', async () => {
  stripe.fail(/POST .*payment_intents$/, 500)
  expect(await begin().outcome).toMatchObject({ stripe: { why: 'failing' } })
  stripe.fail(/process_payment_intent/, 429)
  expect(await presenting('good')).toMatchObject({ is: 'done' })
})

it('switches to a card by phone with a new PaymentIntent', async () => {
  const { shows, outcome, byPhone } = begin()
  await shows()
  byPhone.abort()
  await shows('key-card')
  await presentTestCard(call, readerId, true)
  expect(await outcome).toMatchObject({ is: 'done', cardLastFour: '4242' })
  expect(statuses()).toEqual(['canceled', 'succeeded'])
})

it('refunds an Interac card only once', async () => {
  expect(await presenting('interac')).toMatchObject({ stripe: { isInterac: true } })
  const intentId = stripe.intents()[0]?.id ?? ''
  const back: Task = { ...sale, does: 'give-back', amountMinor: 400, intentId, metadata: { refund: 'r1' } }
  expect(await presenting('cancel', back)).toMatchObject({ why: 'aborted' })
  expect(await presenting('interac', back)).toMatchObject({ is: 'done' })
  expect(await begin(back).outcome).toMatchObject({ is: 'done' })
  expect(stripe.refunds()).toMatchObject([{ amount: 400, metadata: back.metadata }])
})

it('does not call an Interac refund undone, or let it be interrupted, while the reader may still make it', async () => {
  await presenting('interac')
  const back: Task = {
    ...sale,
    does: 'give-back',
    intentId: stripe.intents()[0]?.id ?? '',
    metadata: { refund: 'r1' },
  }
  const { shows, outcome } = begin(back)
  await shows()
  expect(await begin().outcome).toMatchObject({ why: 'busy' })
  stripe.setReader(readerId, 'offline')
  expect(await outcome).toEqual({ is: 'unknown' })
})
