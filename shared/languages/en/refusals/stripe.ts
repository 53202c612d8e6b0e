import type { stripeRefusals } from '../../../stripe/refusals'
import { permissionNames, type StripeTrouble } from '../../../stripe/stripe'
import type { RefusalTexts, Sentence } from '../../sentence'
import { formatMoney } from '../format'

const troubles: Record<StripeTrouble, Sentence> = {
  'not-set-up': {
    what: 'Stripe is not set up.',
    next: 'A manager can connect an account under Manage → Stripe.',
  },
  'no-key': {
    what: 'This till does not have the Stripe key.',
    next: 'Use a till that has it, or ask a manager to paste the key under Manage → Stripe.',
  },
  'key-revoked': {
    what: 'Stripe does not accept the key. It may have expired or been deleted.',
    next: 'A manager must create a new key and paste it under Manage → Stripe.',
  },
  'lacks-permission': {
    what: 'The Stripe key lacks a permission.',
    next: 'A manager can paste it again under Manage → Stripe to see which one.',
  },
  unreachable: { what: 'Stripe cannot be reached.', next: 'Check the internet connection, then try again.' },
  busy: { what: 'Stripe is receiving too many requests.', next: 'Try again in a moment.' },
  failing: { what: 'Stripe is having a problem.', next: 'Try again in a few minutes.' },
  rejected: { what: 'Stripe rejected the request.', next: 'Check the account in Stripe’s dashboard.' },
}

export const stripeSentences: RefusalTexts<typeof stripeRefusals> = {
  STRIPE_FAILED: ({ why, message }) =>
    message ? { ...troubles[why], what: `Stripe rejected the request: ${message}` } : troubles[why],
  STRIPE_KEY_REFUSED: ({ why, lacks = [] }) =>
    ({
      'not-a-key': {
        what: 'This is not a Stripe key that the box office can use.',
        next: 'Paste a restricted key, which begins with rk_.',
      },
      'needs-live': {
        what: 'This is a test key, which works only in the demo and in training mode.',
        next: 'Paste a live key, which begins with rk_live_.',
      },
      'needs-test': {
        what: 'A live key cannot be used in the demo or in training mode.',
        next: 'Paste a test key, which begins with rk_test_.',
      },
      'other-account': {
        what: 'This key belongs to a different Stripe account.',
        next: 'Paste a key for the connected account, or disconnect that account first.',
      },
      'not-proven': {
        what: 'The payment test has not been passed yet.',
        next: 'Run it with a test key, then paste the live key again.',
      },
      lacks: {
        what: `This key lacks permissions: ${lacks.map(name => permissionNames[name]).join(', ')}.`,
        next: 'Add them to the key in Stripe’s dashboard, then paste it again.',
      },
    })[why],
  STRIPE_IN_USE: ({ links, refunds }) => ({
    what: `Stripe is still in use. Open payment links: ${links}. Refunds in progress: ${refunds}.`,
    next: 'Wait until the refunds are complete and the orders have been paid or released.',
  }),
  BELOW_STRIPE_MINIMUM: ({ minimumMinor, currency }) => ({
    what: `Stripe cannot charge less than ${formatMoney(minimumMinor, currency)}.`,
    next: 'Take the payment in another way.',
  }),
  CARD_UNDECIDED: () => ({
    what: 'The reader may have charged this card.',
    next: 'Check its status again. The seats stay taken until Stripe answers.',
  }),
  RESERVATION_OVERDUE: ({ number }) => ({
    what: `Reservation ${number} has expired.`,
    next: 'Extend it, then send the payment link.',
  }),
  CANNOT_REFUND_CARD: ({ why, leftMinor, currency }) =>
    why === 'needs-card'
      ? {
          what: 'An Interac payment can be refunded only while the card is at a reader.',
          next: 'Ask for the card, or choose another refund method.',
        }
      : {
          what:
            why === 'disputed'
              ? 'The customer has disputed this card payment, so it cannot be refunded here.'
              : 'This card payment was refunded in Stripe’s dashboard, so it cannot be refunded again here.',
          next:
            leftMinor > 0
              ? `You can record up to ${formatMoney(leftMinor, currency)} as a refund to the card, which sends no more money.`
              : 'A manager must deal with it in Stripe’s dashboard.',
        },
}
