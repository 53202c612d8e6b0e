import type Stripe from 'stripe'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { settingOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { changeStatus, listAll } from '../stripe'
import { reviewLink } from './links'
import { paymentFor } from './online-payment'
import { findOrder, type PaymentParts } from './parts'
import { reconcile } from './reconcile'

const types = [
  'payment_intent.amount_capturable_updated',
  'payment_intent.succeeded',
  'payment_intent.canceled',
  'refund.created',
  'refund.updated',
  'refund.failed',
  'charge.dispute.created',
  'charge.dispute.updated',
  'charge.dispute.closed',
] satisfies Stripe.Event.Type[]

const daySeconds = 86_400
/** An event can appear in the list later than events that were created after it. */
const overlapSeconds = 600
/** Stripe keeps events for 30 days. */
const eventsTrustedMs = 25 * daySeconds * 1_000

const intentsAtOnce = 8

type Subject = Stripe.PaymentIntent | Stripe.Refund | Stripe.Dispute
interface Change {
  id: string
  created: number
  subject: Subject
}

/**
 * Returns a function that reconciles every payment that has changed at Stripe since any till last did so. The shared
 * cursor never passes a change that could not be dealt with, so that change comes up again next time.
 */
export function followEvents(parts: PaymentParts): () => Promise<void> {
  const { stripe, replica, clock, log } = parts
  let handled = new Set<string>()
  let handledIn = replica.epoch

  async function changesSince(readTo: number | undefined, checkedAt: string | undefined): Promise<Change[]> {
    const since = (seconds: number) => ({
      limit: 100,
      created: { gte: Math.max(0, (readTo ?? 0) - seconds) },
    })
    const events = await listAll(stripe.call, api => api.events.list({ types, ...since(overlapSeconds) }))
    const changes = events.map(({ id, created, data }) => ({ id, created, subject: data.object as Subject }))
    if (!checkedAt || clock.now() - Date.parse(checkedAt) < eventsTrustedMs) return changes
    // Some events may be gone. A refund can fail for 30 days after it was made.
    const all = since(30 * daySeconds)
    const subjects: Subject[] = [
      ...(await listAll(stripe.call, api => api.paymentIntents.list(all))),
      ...(await listAll(stripe.call, api => api.refunds.list(all))),
      ...(await listAll(stripe.call, api => api.disputes.list(all))),
    ]
    return [...changes, ...subjects.map(subject => ({ id: subject.id, created: 0, subject }))]
  }

  /** Most events only report a payment that a till has already captured and recorded, so they need no further request. */
  async function isRecorded(intentId: string, changes: readonly Change[]): Promise<boolean> {
    const intents = changes.flatMap(({ subject }) => (subject.object === 'payment_intent' ? subject : []))
    const captured = intents.find(one => one.status === 'succeeded' && one.amount_received === one.amount)
    if (!captured || intents.length < changes.length) return false
    return paymentFor(await findOrder(parts, captured.metadata.order), intentId)?.status === 'captured'
  }

  async function handle(intentId: string, changes: readonly Change[]): Promise<void> {
    if (await isRecorded(intentId, changes)) return
    await reconcile(parts, intentId)
    const online = changes.find(({ subject }) => subject.metadata?.request)?.subject.metadata?.order
    if (online) await reviewLink(parts, online)
  }

  return async () => {
    if (handledIn !== replica.epoch) handled.clear()
    handledIn = replica.epoch
    const { readTo, checkedAt } = settingOf(replica.state, 'stripeStatus') ?? {}
    const changes = (await changesSince(readTo, checkedAt)).sort((a, b) => a.created - b.created)
    handled = new Set(changes.flatMap(({ id }) => (handled.has(id) ? id : [])))
    const byIntent = new Map<string, Change[]>()
    for (const change of changes) {
      const intentId = intentOf(change.subject)
      if (!intentId) handled.add(change.id)
      else if (!handled.has(change.id)) byIntent.set(intentId, [...(byIntent.get(intentId) ?? []), change])
    }
    const todo = byIntent.entries()
    const workThrough = async () => {
      for (const [intentId, own] of todo)
        try {
          await handle(intentId, own)
          for (const { id } of own) handled.add(id)
        } catch (err) {
          // One payment must not hold up the others, but a failing connection would fail them all.
          if (!isRefusal(err) || (isRefusal(err, 'STRIPE_FAILED') && err.data.why !== 'rejected')) throw err
          log.info(
            { 'event.action': 'payment-postponed', 'payment.id': intentId, err },
            'a payment will be checked again',
          )
        }
    }
    await Promise.all(Array.from({ length: intentsAtOnce }, workThrough))
    const left = changes.find(({ id }) => !handled.has(id))
    if (handledIn !== replica.epoch || left?.created === 0)
      throw new Refusal('EDITED_MEANWHILE', { what: 'Stripe' })
    await changeStatus(parts, () => ({
      checkedAt: instantOf(clock),
      readTo: (left ?? changes.at(-1))?.created || readTo,
      trouble: undefined,
    }))
  }
}

/** Undefined for a payment that was not made by a box office, such as the venue's online donations. */
function intentOf(subject: Subject): string | undefined {
  if (subject.object === 'payment_intent') return subject.metadata.order ? subject.id : undefined
  return typeof subject.payment_intent === 'string' ? subject.payment_intent : undefined
}
