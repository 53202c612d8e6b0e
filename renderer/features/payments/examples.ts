import type { PaymentsState } from '#shared/payments/contract'
import type { QueuedRefund } from '#shared/payments/payments'

/** The state of a venue that has not set up Stripe. */
export const noPayments: PaymentsState = {
  hasKey: false,
  links: [],
  refunds: [],
  alerts: [],
  batches: [],
}

/** The answer of a venue that has set up Stripe. */
export const paymentsWith = (state: Partial<PaymentsState>) => ({
  'payments.state': { ...noPayments, mode: 'live', hasKey: true, ...state },
})

export const exampleAmount = {
  orderId: 'order',
  number: 'T01-000042',
  amountMinor: 114_00,
  currency: 'EUR',
  at: '2026-03-12T08:40:00.000Z',
}

export const unfundedRefund: QueuedRefund = {
  orderId: 'order-1',
  number: 'T01-000121',
  refundId: 'second.1',
  intentId: 'pi_3QxGallery',
  amountMinor: 58_00,
  currency: 'EUR',
  at: '2026-03-12T10:00:00.000Z',
  waitsFor: 'funds',
  terminalId: 'T01',
}
