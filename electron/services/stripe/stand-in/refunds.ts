import type Stripe from 'stripe'
import { z } from 'zod'
import { ApiError } from './answers'
import { add, type Context, daySeconds, emit, find, newId, stamp } from './ledger'
import type { Charge, Dispute, Refund } from './objects'
import { type Fields, integer, metadata, optionalText } from './parameters'
import { readRoutes, route } from './routes'

export const refundFields = z.object({
  payment_intent: optionalText,
  charge: optionalText,
  amount: integer(1).exactOptional(),
  metadata,
} satisfies Fields<Stripe.RefundCreateParams>)

type Wanted = z.output<typeof refundFields> & Partial<Pick<Refund, 'reason'>>

function capturedCharge(context: Context, { payment_intent, charge }: Wanted): Charge {
  if (!payment_intent && !charge)
    throw new ApiError('Provide either payment_intent or charge.', { code: 'parameter_missing' })
  const id = payment_intent ? find(context.intents, payment_intent, 'payment_intent').latest_charge : charge
  const found = id ? find(context.charges, id, 'charge') : undefined
  if (!found?.captured) throw new ApiError('This PaymentIntent does not have a captured charge.')
  return found
}

const disputeOf = (context: Context, charge: Charge) =>
  [...context.disputes.values()].findLast(dispute => dispute.charge === charge.id)

/** @throws ApiError unless the amount, by default all that is left, can be refunded in that place */
export function refundable(context: Context, wanted: Wanted, where: 'online' | 'reader') {
  const charge = capturedCharge(context, wanted)
  const left = charge.amount_captured - charge.amount_refunded
  const { amount = left } = wanted
  if ((charge.payment_method_details.type === 'interac_present') !== (where === 'reader'))
    throw new ApiError('Interac payments must be refunded in person at a reader, and other payments online.')
  if (charge.disputed && disputeOf(context, charge)?.status !== 'won')
    throw new ApiError(`Charge ${charge.id} has been charged back; cannot issue a refund.`, {
      code: 'charge_disputed',
    })
  if (left === 0)
    throw new ApiError(`Charge ${charge.id} has already been refunded.`, { code: 'charge_already_refunded' })
  if (amount > left)
    throw new ApiError(`Refund amount (${amount}) is greater than unrefunded amount on charge (${left}).`, {
      param: 'amount',
    })
  return { charge, amount }
}

function countRefund(charge: Charge, amount: number): void {
  charge.amount_refunded += amount
  charge.refunded = charge.amount_refunded === charge.amount_captured
}

export function createRefund(context: Context, wanted: Wanted, where: 'online' | 'reader'): Refund {
  const { charge, amount } = refundable(context, wanted, where)
  const refund = add(context.refunds, {
    id: newId('re'),
    object: 'refund',
    created: context.now,
    amount,
    currency: charge.currency,
    charge: charge.id,
    payment_intent: charge.payment_intent,
    metadata: wanted.metadata ?? {},
    reason: wanted.reason ?? null,
    ...(context.holdsRefunds
      ? { status: 'pending', pending_reason: 'insufficient_funds' }
      : { status: 'succeeded' }),
  })
  countRefund(charge, amount)
  emit(context, 'refund.created', refund)
  emit(context, 'charge.refunded', charge)
  return refund
}

export function finishRefund(
  context: Context,
  refund: Refund,
  status: 'succeeded' | 'failed',
  reason = 'expired_or_canceled_card',
): void {
  if (refund.status === 'failed') throw new Error(`The refund ${refund.id} has failed already.`)
  refund.status = status
  delete refund.pending_reason
  if (status === 'failed') {
    refund.failure_reason = reason
    countRefund(find(context.charges, refund.charge), -refund.amount)
    emit(context, 'refund.failed', refund)
  }
  emit(context, 'refund.updated', refund)
}

export function openDispute(context: Context, payment_intent: string): void {
  const charge = capturedCharge(context, { payment_intent })
  charge.disputed = true
  const dispute = add(context.disputes, {
    ...stamp(context, 'du'),
    object: 'dispute',
    amount: charge.amount_captured,
    currency: charge.currency,
    charge: charge.id,
    payment_intent,
    status: 'needs_response',
    reason: 'fraudulent',
    is_charge_refundable: false,
    evidence_details: { due_by: context.now + 14 * daySeconds },
  })
  emit(context, 'charge.dispute.created', dispute)
  for (const refund of context.refunds.values())
    if (refund.charge === charge.id && refund.status === 'pending')
      finishRefund(context, refund, 'failed', 'charge_for_pending_refund_disputed')
}

export function changeDispute(context: Context, payment_intent: string, status: Dispute['status']): void {
  const dispute = disputeOf(context, capturedCharge(context, { payment_intent }))
  if (!dispute) throw new Error(`The payment ${payment_intent} is not disputed.`)
  dispute.status = status
  dispute.is_charge_refundable = status === 'won'
  emit(context, `charge.dispute.${status === 'won' || status === 'lost' ? 'closed' : 'updated'}`, dispute)
}

const byPayment = { payment_intent: optionalText, charge: optionalText }

export const refundRoutes = [
  route(
    'POST /v1/refunds',
    {
      ...refundFields.shape,
      reason: z.enum(['duplicate', 'fraudulent', 'requested_by_customer']).exactOptional(),
    } satisfies Fields<Stripe.RefundCreateParams>,
    (context, given) => createRefund(context, given, 'online'),
  ),
  ...readRoutes('/v1/refunds', context => context.refunds, byPayment),
  ...readRoutes('/v1/disputes', context => context.disputes, byPayment),
]
