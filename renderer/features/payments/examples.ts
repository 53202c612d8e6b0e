import type { PaymentsState } from '#shared/payments/contract'

/** The state of a venue that has not set up Stripe. */
export const noPayments: PaymentsState = {
  hasKey: false,
  isRecovering: false,
  links: [],
  refunds: [],
  alerts: [],
  batches: [],
}
