import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import * as payments from '#shared/payments/payments'
import { aggregate } from './aggregate'
import { formatVersions } from './format-versions'

/** Stripe is asked before anything is done with these keys, so it is safe to recover any version of them. */
const common = {
  kept: true,
  person: 'nobody',
  secrets: [],
  training: 'none',
  comesBack: 'newest',
  since: '0.12.0',
  version: formatVersions.entries,
} as const

export const paymentRequest = aggregate('payment-request', ['orderId'], payments.paymentRequest, {
  ...common,
  secrets: ['giftCode'],
  repeats: ['orderId'],
})

/** Written by the step that records the refund, and removed when Stripe has completed or failed it. */
export const queuedRefund = aggregate('queued-refund', ['orderId', 'refundId'], payments.queuedRefund, {
  ...common,
  repeats: ['orderId', 'refundId'],
})

export const paymentAlert = aggregate('payment-alert', ['intentId', 'kind'], payments.paymentAlert, {
  ...common,
  repeats: ['intentId', 'kind'],
})

/** A manager's instruction to refund a performance's Stripe payments. The first `booked` orders have been dealt with. */
export const refundBatch = aggregate(
  'refund-batch',
  ['eventId'],
  z.looseObject({
    eventId: id,
    operationId: id,
    orderIds: z.array(id),
    booked: z.number().int().min(0),
    by: nameId,
    terminalId: id,
  }),
  { ...common, repeats: ['eventId'] },
)
export type RefundBatch = ReturnType<typeof refundBatch.read>
