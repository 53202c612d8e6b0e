import { setTimeout as sleep } from 'node:timers/promises'
import type Stripe from 'stripe'
import type { NotDone } from '#shared/cards/card-terminal'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { minimumChargeMinor, toStripeAmount } from '#shared/stripe/stripe'
import { isRejected, type StripeCall, unlessRejected } from '../../stripe'
import {
  type CardListener,
  type CardResponse,
  type Driver,
  noAnswer,
  type Task,
  type TaskListener,
} from '../driver'
import { charged, failureOf, notDone, problemOf, refunded } from './outcomes'

const usual = {
  pollMs: 1_000,
  /** How long the till waits for one response, and for an outcome once the reader should have stopped. */
  answerMs: 10_000,
  /** A reader would wait for a card for ever. */
  cardMs: 5 * 60_000,
}

export interface StripeReaderOptions {
  call: StripeCall
  readerId: string
  /** Stops every wait. A task that is under way then gets no answer. */
  closing: AbortSignal
  patience?: Partial<typeof usual>
}

type Action = Stripe.Terminal.Reader.Action

/** What a reader has been asked to do. */
interface Errand {
  isOwn(action: Action): boolean
  /** Establishes the outcome once the reader has stopped. Undefined while Stripe has not decided. */
  conclude(failure: NotDone): Promise<CardResponse | undefined>
}

/** Controls a smart reader through Stripe's API. See docs/internals/cards.md. */
export function stripeReaderDriver({ call, readerId, closing, patience }: StripeReaderOptions): Driver {
  const { pollMs, answerMs, cardMs } = { ...usual, ...patience }

  /** Like `call`, but gives up sooner, because a customer is waiting. */
  function ask<T>(request: (api: Stripe) => PromiseLike<T>, ...stops: AbortSignal[]): Promise<T> {
    const stop = AbortSignal.any([closing, ...stops])
    return new Promise((resolve, reject) => {
      const giveUp = () => reject(new Refusal('STRIPE_FAILED', { why: 'unreachable' }))
      if (stop.aborted) return giveUp()
      const timer = setTimeout(giveUp, answerMs).unref()
      stop.addEventListener('abort', giveUp)
      void call(request)
        .then(resolve, reject)
        .finally(() => {
          clearTimeout(timer)
          stop.removeEventListener('abort', giveUp)
        })
    })
  }

  const readReader = async (...stops: AbortSignal[]) =>
    (await ask(api => api.terminal.readers.retrieve(readerId), ...stops)) as Stripe.Terminal.Reader

  /** Stripe lets a new action replace one that is waiting for a card, which could be another till's. */
  async function obstacle(...stops: AbortSignal[]): Promise<NotDone | undefined> {
    const { status, action } = await readReader(...stops)
    if (!status) return notDone('reader-unknown')
    if (status === 'offline') return notDone('reader-offline')
    if (action?.status === 'in_progress' && action.refund_payment) return notDone('busy')
    const other = action?.status === 'in_progress' && action.process_payment_intent?.payment_intent
    const intent = other && (await ask(api => api.paymentIntents.retrieve(String(other)), ...stops))
    return intent && intent.status !== 'canceled' ? notDone('busy') : undefined
  }

  const payment = (task: Task, intentId: string, listener: CardListener): Errand => ({
    isOwn: action => action.process_payment_intent?.payment_intent === intentId,
    async conclude(failure) {
      const intent = await ask(api => api.paymentIntents.retrieve(intentId, { expand: ['latest_charge'] }))
      if (intent.status === 'succeeded') return charged(task, intent, listener)
      if (intent.status === 'canceled') return failure
      const cancelled = await ask(api => api.paymentIntents.cancel(intentId)).catch(unlessRejected)
      return cancelled?.status === 'canceled' ? failure : undefined
    },
  })

  const refund = (task: Task, intentId: string, listener: CardListener): Errand => ({
    isOwn: action => action.refund_payment?.metadata?.refund === task.metadata?.refund,
    async conclude(failure) {
      const { data } = await ask(api => api.refunds.list({ payment_intent: intentId, limit: 100 }))
      const made = data.find(
        ({ metadata, status }) =>
          metadata?.refund === task.metadata?.refund && status !== 'failed' && status !== 'canceled',
      )
      if (made) return refunded(task, made, listener)
      // A reader that has lost its connection may still report the refund later.
      return failure.why === 'no-bank' || failure.why === 'reader-offline' ? { is: 'unknown' } : failure
    },
  })

  /** @returns false while the reader is authorising a card, which cannot be interrupted */
  const stopReader = () =>
    ask(api => api.terminal.readers.cancelAction(readerId)).then(
      () => true,
      (error: unknown) => unlessRejected(error) ?? problemOf(error).why !== 'busy',
    )

  /**
   * Waits until the errand has an outcome. The reader's report only says when to look, because it can hide a success.
   * @param whyStop returns a reason once the reader should stop waiting for a card
   */
  async function follow(errand: Errand, whyStop: () => NotDone | undefined): Promise<CardResponse> {
    for (let heardAt = performance.now(); !closing.aborted; ) {
      try {
        const reader = await readReader().catch(unlessRejected)
        const action = reader?.action && errand.isOwn(reader.action) ? reader.action : undefined
        const stop = reader?.status === 'offline' ? notDone('reader-offline') : whyStop()
        if (action?.status !== 'in_progress' || (stop && (await stopReader()))) {
          const outcome = await errand.conclude(failureOf(action) ?? stop ?? notDone('lost'))
          if (outcome) return outcome
        }
        if (!stop && action?.status === 'in_progress') heardAt = performance.now()
      } catch (error) {
        if (!isRefusal(error, 'STRIPE_FAILED')) throw error
        // The venue now uses another account, so this PaymentIntent can never be read again.
        if (isRejected(error) && error.data.code === 'resource_missing') return { is: 'unknown' }
      }
      if (performance.now() - heardAt > answerMs) break
      await sleep(pollMs, undefined, { signal: closing }).catch(() => {})
    }
    return noAnswer
  }

  /** Prepares a task. Nothing that happens here can move money. */
  async function prepare(task: Task, listener: TaskListener, stop: AbortSignal, isByPhone: boolean) {
    const { amount, currency } = toStripeAmount(task.amountMinor, task.currency)
    const { metadata = {}, intentId: paid } = task
    if (paid) {
      const errand = refund(task, paid, listener)
      // A reader's refund has no object to cancel, so an earlier attempt may still have gone through.
      const earlier = await errand.conclude(notDone('lost'))
      if (earlier?.is === 'done') return earlier
      const refund_payment_config = { enable_customer_cancellation: true }
      const send = (api: Stripe) =>
        api.terminal.readers.refundPayment(readerId, {
          payment_intent: paid,
          amount,
          metadata,
          refund_payment_config,
        })
      return (await obstacle(stop)) ?? { errand, send, intentId: paid }
    }
    if (task.amountMinor < minimumChargeMinor(task.currency)) return notDone('too-small')
    const inTheWay = await obstacle(stop)
    if (inTheWay) return inTheWay
    const inPerson = currency === 'cad' ? ['card_present', 'interac_present'] : ['card_present']
    const wanted = {
      amount,
      currency,
      metadata,
      capture_method: 'automatic',
      allowed_payment_method_types: isByPhone ? ['card'] : inPerson,
    } as Stripe.PaymentIntentCreateParams
    // Each attempt has its own idempotency key, from the SDK. Reusing one would bring back a cancelled PaymentIntent or
    // a stored error 500, and a PaymentIntent whose id is lost here never reaches a reader.
    const { id } = await ask(api => api.paymentIntents.create(wanted), stop)
    const process_config = isByPhone
      ? { moto: true, enable_customer_cancellation: true }
      : { skip_tipping: true, enable_customer_cancellation: true }
    const send = (api: Stripe) =>
      api.terminal.readers.processPaymentIntent(readerId, { payment_intent: id, process_config })
    return { errand: payment(task, id, listener), send, intentId: id }
  }

  async function attempt(task: Task, listener: TaskListener, stop: AbortSignal, isByPhone = false) {
    const ready = await prepare(task, listener, stop, isByPhone).catch((error: unknown) =>
      stop.aborted ? notDone('aborted') : problemOf(error),
    )
    if ('is' in ready) return ready
    await listener.beginning({ deviceId: readerId, intentId: ready.intentId })
    const problem = await ask(ready.send).then(() => undefined, problemOf)
    if (!problem) listener.status(isByPhone ? 'key-card' : 'present-card')
    const until = performance.now() + cardMs
    // After an error, the reader may have got the request all the same, so it is stopped like any other.
    return follow(ready.errand, () =>
      stop.aborted || performance.now() > until ? notDone('aborted') : problem,
    )
  }

  return {
    signOn: async () => (await obstacle().catch(problemOf)) ?? { is: 'ready', deviceId: readerId },

    async carryOut(task, listener) {
      const { abort, byPhone = new AbortController().signal } = listener
      const inPerson = byPhone.aborted
        ? notDone('aborted')
        : await attempt(task, listener, AbortSignal.any([abort, byPhone]))
      const goesOn = inPerson.is === 'not-done' && byPhone.aborted && !abort.aborted
      return goesOn ? attempt(task, listener, abort, true) : inPerson
    },

    findOut: (task, { intentId = '' }, listener) =>
      follow((task.intentId ? refund : payment)(task, intentId, listener), () => notDone('lost')),
  }
}
