import { stripePayments } from './hunting'
import type { Mutant } from './mutant'

export const stripeMutants: Record<string, Mutant> = {
  'captured-regardless': {
    breaks: 'an authorisation is captured even if its order could not be secured',
    hunting: stripePayments,
    edit: {
      file: 'services/payments/online-payment.ts',
      right: "payment && payment.status !== 'declined'",
      wrong: 'true',
    },
  },
  'refunds-unread': {
    breaks: 'a till does not read the refunds that Stripe already has',
    hunting: stripePayments,
    edit: {
      file: 'services/payments/reconcile.ts',
      right: 'listAll(parts.stripe.call, api => api.refunds.list(of))',
      wrong: '[]',
    },
  },
  'refund-unqueued': {
    breaks: 'a step records a refund to a Stripe payment without queueing it',
    hunting: stripePayments,
    edit: { file: 'services/selling/changes/step-transaction.ts', right: 'step.isRefundMade', wrong: 'true' },
  },
}
