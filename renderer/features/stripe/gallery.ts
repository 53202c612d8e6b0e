import { Refusal } from '#shared/contract/refusals'
import type { GalleryState } from '../../gallery/state'

const path = '/manage/stripe'
const connected = {
  mode: 'live',
  isPractice: false,
  account: { accountId: 'acct_1HarbourTheatre', name: 'Harbour Theatre' },
  keptBy: 'system',
  keyAt: [
    { terminalId: 'T01', name: 'Box office', isRunning: true },
    { terminalId: 'T02', name: 'Foyer', isRunning: false },
  ],
}

export const states: Record<string, GalleryState> = {
  'stripe/full': {
    path,
    answers: { 'stripe.setup': connected },
    shows: ({ stripeText }) => stripeText.account.kept.system,
  },
  'stripe/empty': { path, shows: ({ stripeText }) => stripeText.key.create },
  'stripe/simulation': {
    path,
    answers: { 'stripe.setup': { mode: 'simulation', isPractice: true, keyAt: [] } },
    shows: ({ stripeText }) => stripeText.simulated.title,
  },
  'stripe/failing': {
    path,
    answers: {
      'stripe.connect': new Refusal('STRIPE_KEY_REFUSED', { why: 'lacks', lacks: ['terminal', 'events'] }),
    },
    submits: { field: 'key', text: 'key' },
    shows: () => 'Terminal (write), Events (read)',
  },
}
