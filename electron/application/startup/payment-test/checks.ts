import { setTimeout as sleep } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import { amountOf } from '#shared/drawers/figures'
import { stripeRefundsOf } from '#shared/orders/stripe-refunds'
import { sum } from '#shared/orders/worth'
import type { CheckName, PaymentTestProgress } from '#shared/stripe/payment-test'
import { toStripeAmount } from '#shared/stripe/stripe'
import { keyspace } from '../../../data/keyspace'
import { keptOf, settingOf, venueCurrency } from '../../../data/replica'
import { readOrder } from '../../../services/orders'
import { isRejected, unlessRejected } from '../../../services/stripe'
import { caughtUp } from '../../../terminal/caught-up'
import type { TrainingServices } from '../../capabilities'
import { eventId, priceMinor, tester } from './venue'

export interface Finding {
  /** What must be true of the money. */
  money?: Record<string, [expected: number, found: number]>
  /** Other observations, which are compared with `usual`, or else with those of the simulation. */
  seen?: Record<string, unknown>
  usual?: Record<string, unknown>
}

interface CheckOptions {
  signal: AbortSignal
  payWithinMs: number
  report(name: CheckName, found: Finding): void
  /** Asks for these links to be paid. It is called again whenever one has been. */
  offer(links: PaymentTestProgress['links']): Promise<void>
}

export class LinksNotPaid extends Error {}

const cards = { good: '4242424242424242', declined: '4000000000000002' }

/** Makes each kind of payment through the till's own services, and compares the order with Stripe's records. */
export async function runChecks(till: TrainingServices, options: CheckOptions): Promise<void> {
  const { signal, report } = options
  const { selling, cardTerminal, stripe } = till
  const { call } = stripe
  const { orders } = till.routes
  const currency = venueCurrency(till.replica.state)
  const orderIds: string[] = []
  const linkIds: string[] = []
  let readerId: string | undefined

  /** Polls, less often as time passes. @returns whether the condition was met in time */
  async function until(isMet: () => boolean | Promise<boolean>, withinMs = 60_000): Promise<boolean> {
    const endMs = performance.now() + withinMs
    for (let pauseMs = 50; !(await isMet()); pauseMs = Math.min(2_000, pauseMs * 1.3)) {
      if (performance.now() > endMs) return false
      await sleep(pauseMs, undefined, { signal })
    }
    return true
  }

  const intentsOf = async (...ids: string[]) =>
    (await call(api => api.paymentIntents.list({ limit: 100 }))).data.filter(({ metadata }) =>
      ids.includes(metadata.order ?? ''),
    )
  const sessionsOf = async (payment_link: string) =>
    (await call(api => api.checkout.sessions.list({ payment_link, limit: 100 }))).data

  /** Both Stripe and the order must show that the venue has `keptMinor`, and that no more is held on the card. */
  async function examine(name: CheckName, orderId: string, keptMinor: number, seen = {}): Promise<void> {
    const order = await readOrder(till.connection, orderId)
    const intents = await intentsOf(orderId)
    const lists = await Promise.all(
      intents.map(({ id }) => call(api => api.refunds.list({ payment_intent: id }))),
    )
    const refunds = lists.flatMap(({ data }) => data)
    const refunded = refunds.filter(({ status }) => status === 'succeeded' || status === 'pending')
    const paid = order.payments.filter(one => one.stripe && !['pending', 'declined'].includes(one.status))
    const recordedMinor = amountOf(paid) - amountOf(stripeRefundsOf(order).filter(({ isDue }) => !isDue))
    const received = sum(intents.map(one => one.amount_received)) - sum(refunded.map(one => one.amount))
    report(name, {
      money: {
        'stripe.net_amount': [toStripeAmount(keptMinor, currency).amount, received],
        'order.net_amount': [keptMinor, recordedMinor],
        'payment_intent.amount_capturable': [0, sum(intents.map(one => one.amount_capturable))],
      },
      seen: {
        ...seen,
        'order.status': order.status,
        'payment_intent.status': intents.map(({ status }) => status).join() || undefined,
        'refund.status': refunds.map(({ status }) => status).join() || undefined,
      },
    })
  }

  async function hold() {
    signal.throwIfAborted()
    const sale = { basketId: newId(), orderId: newId() }
    orderIds.push(sale.orderId)
    const wanted = { pick: 'any', eventId, count: 1, ticketType: 'entry', priceType: 'adult' } as const
    await selling.hold(tester, { ...sale, wanted: [wanted] })
    return sale
  }

  /** Sells a ticket as the counter does. Without a card, the cashier aborts the payment. */
  async function sellAtReader(name: CheckName, reader: string, number?: string) {
    const payments = [{ method: 'card' as const, amountMinor: priceMinor }]
    const { order } = await selling.beginPayment(tester, { ...(await hold()), payments })
    const task = { orderId: order.orderId, paymentId: order.payments[0]?.paymentId ?? '' }
    const charging = cardTerminal.charge(task)
    let hasEnded = false
    void Promise.allSettled([charging]).then(() => {
      hasEnded = true
    })
    try {
      await until(async () => {
        const found = await call(api => api.terminal.readers.retrieve(reader))
        return hasEnded || (!found.deleted && found.action?.status === 'in_progress')
      })
      if (number && !hasEnded) {
        await call(api =>
          api.testHelpers.terminal.readers.presentPaymentMethod(reader, { card_present: { number } }),
        )
        await until(() => hasEnded)
      }
    } finally {
      await cardTerminal.abort({ taskId: task.paymentId })
      await Promise.allSettled([charging])
    }
    const outcome = await charging
    if (outcome.is === 'unknown') throw new Refusal('STRIPE_FAILED', { why: 'unreachable' })
    // A broken connection is no verdict on the payment.
    if (outcome.is === 'not-done' && outcome.stripe && outcome.stripe.why !== 'rejected')
      throw new Refusal('STRIPE_FAILED', outcome.stripe)
    const result = outcome.is === 'done' ? 'charged' : 'not-charged'
    const step = { ...task, operationId: newId(), by: 'device', outcome: result } as const
    await orders.settlePayment(tester, step, signal, () => tester)
    const seen =
      outcome.is === 'done'
        ? { 'reader.outcome': result, 'card.last4': outcome.cardLastFour }
        : {
            'reader.outcome': outcome.stripe?.message ?? outcome.why,
            'reader.code': outcome.code,
          }
    await examine(name, order.orderId, number === cards.good ? priceMinor : 0, seen)
    return order.orderId
  }

  /** The tills rely on idempotency keys whenever a response is lost. */
  async function repeat(): Promise<void> {
    const order = newId()
    orderIds.push(order)
    const card = { allowed_payment_method_types: ['card' as const] }
    const wanted = { ...toStripeAmount(priceMinor, currency), ...card, metadata: { order } }
    const create = () => call(api => api.paymentIntents.create(wanted, { idempotencyKey: order }))
    const { id } = await create()
    await create()
    const cancel = () => call(api => api.paymentIntents.cancel(id))
    await cancel()
    const seen = { second_cancel: await cancel().then(() => 'accepted', codeOf) }
    report('repeat', { money: { payment_intents: [1, (await intentsOf(order)).length] }, seen })
  }

  async function refund(name: CheckName, orderId: string): Promise<void> {
    const { status, lines } = await readOrder(till.connection, orderId)
    if (status !== 'sold') return
    const places = lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
    await orders.refund(
      tester,
      { orderId, operationId: newId(), places, amountMinor: priceMinor },
      signal,
      () => tester,
    )
    const isSent = await until(async () => {
      await caughtUp(till)
      await till.paymentsJob.look()
      return [...keptOf(await caughtUp(till), keyspace.queuedRefund).values()].every(one => one.waitsFor)
    })
    const why = settingOf(till.replica.state, 'stripeStatus')?.trouble
    if (!isSent && why) throw new Refusal('STRIPE_FAILED', { why })
    await examine(name, orderId, 0)
  }

  async function checkReader(): Promise<void> {
    const usual = { registration: 'accepted' }
    const wanted = { operationId: newId(), reader: { code: 'simulated-wpe' }, printsAtTill: false }
    const registration = await till.readerSettings.setReader(tester, wanted).then(
      reader => {
        readerId = reader.readerId
        return usual.registration
      },
      error => (isRejected(error) ? error.data.message : Promise.reject(error)),
    )
    // Stripe does not offer readers in every country. Such a venue can still use payment links.
    report('reader', { usual, seen: { registration } })
    if (!readerId) return repeat()
    await caughtUp(till)
    const orderId = await sellAtReader('sale', readerId, cards.good)
    await sellAtReader('decline', readerId, cards.declined)
    await sellAtReader('abort', readerId)
    await repeat()
    await refund('refund', orderId)
  }

  async function linkFor(name: CheckName) {
    const until = new Date(till.clock.now() + 12 * 3_600_000).toISOString()
    const { orderId } = (
      await selling.reserve(tester, { ...(await hold()), until, customerName: tester.name })
    ).order
    // A practice venue never sends email.
    const address = 'payment-test@example.com'
    const { url, stripeId } = await till.payments.emailLink(tester, {
      orderId,
      operationId: newId(),
      address,
    })
    linkIds.push(stripeId)
    return { name, url, orderId, stripeId }
  }

  async function checkLinks(): Promise<void> {
    const [kept, released] = [await linkFor('link'), await linkFor('released-link')]
    const unpaid = new Set([kept, released])
    const offer = () => options.offer([...unpaid].map(({ name, url }) => ({ name, url })))
    await offer()
    const arePaid = await until(async () => {
      for (const link of unpaid) {
        const { name, orderId, stripeId } = link
        if (!(await sessionsOf(stripeId)).some(({ status }) => status === 'complete')) continue
        unpaid.delete(link)
        // The order is released only now, because a till closes the link of a released order.
        if (link === released)
          await orders.releaseReservation(tester, { orderId, operationId: newId() }, signal, () => tester)
        await till.payments.check({ orderId })
        const { active } = await call(api => api.paymentLinks.retrieve(stripeId))
        await examine(name, orderId, link === kept ? priceMinor : 0, { 'payment_link.active': active })
        await offer()
      }
      return unpaid.size === 0
    }, options.payWithinMs)
    if (!arePaid) throw new LinksNotPaid()
    await refund('link-refund', kept.orderId)
    if ((await readOrder(till.connection, kept.orderId)).refunds.length > 0) await checkEvents(kept.orderId)
  }

  /** The tills learn of a link's payment, and of a failed refund, only from events. They can appear with a delay. */
  async function checkEvents(orderId: string): Promise<void> {
    const types = ['payment_intent.amount_capturable_updated', 'payment_intent.succeeded', 'refund.created']
    const seen: Record<string, number> = {}
    await until(async () => {
      const { data } = await call(api => api.events.list({ types, limit: 100 }))
      const own = data.filter(({ data }) => JSON.stringify(data.object).includes(orderId))
      for (const type of types) seen[type] = own.filter(event => event.type === type).length
      return Object.values(seen).every(Boolean)
    }, 10_000)
    report('events', { seen })
  }

  /** Uses only Stripe's API, so it works even if the temporary venue has stopped. */
  async function cleanUp(): Promise<void> {
    for (const id of linkIds) {
      await call(api => api.paymentLinks.update(id, { active: false }))
      for (const { id: session, status } of await sessionsOf(id))
        if (status === 'open') await call(api => api.checkout.sessions.expire(session)).catch(unlessRejected)
    }
    for (const { id, status } of await intentsOf(...orderIds))
      if (status.startsWith('requires_'))
        await call(api => api.paymentIntents.cancel(id)).catch(unlessRejected)
    const reader = readerId
    if (reader) await call(api => api.terminal.readers.del(reader))
  }

  try {
    await checkReader()
    await checkLinks()
  } finally {
    const result = await cleanUp().then(
      () => 'done',
      error => (error instanceof Refusal ? Object.values(error.data).join(' ') : String(error)),
    )
    report('clean-up', { usual: { result: 'done' }, seen: { result } })
  }
}

const codeOf = (error: unknown) => (isRejected(error) ? error.data.code : Promise.reject(error))
