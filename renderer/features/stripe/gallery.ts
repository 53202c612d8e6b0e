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

const passed = (name: string) => ({ name, status: 'ok', differences: [] })
const pending = { what: 'refund.status', expected: 'succeeded', found: 'pending' }
const checks = [
  ...['permissions', 'reader', 'sale'].map(passed),
  { name: 'refund', status: 'warning', differences: [pending] },
]
const testing = (test: object, shows: GalleryState['shows']): GalleryState => ({
  path,
  answers: { 'paymentTest.state': { test: { against: 'stripe', checks, links: [], ...test } } },
  shows,
})
const links = ['link', 'released-link'].map((name, n) => ({
  name,
  url: `https://pay.example/test_4gM5kDa1b2c3d4e5f6g7h0${n}`,
}))
const notCaptured = {
  name: 'link',
  status: 'failed',
  differences: [{ what: 'stripe.net_amount', expected: '20000', found: '0' }],
}

export const states: Record<string, GalleryState> = {
  'payment-test/links': testing({ is: 'running', links }, ({ paymentTestText }) => paymentTestText.pay),
  'payment-test/passed': testing({ is: 'passed' }, ({ paymentTestText }) => paymentTestText.warned),
  'payment-test/failing': testing(
    { is: 'failed', checks: [...checks, notCaptured] },
    ({ paymentTestText }) => paymentTestText.failed,
  ),
  'payment-test/simulation': testing(
    { is: 'passed', against: 'simulation', checks: ['reader', 'sale'].map(passed) },
    ({ paymentTestText }) => paymentTestText.onlySimulation,
  ),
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
      'stripe.connect': new Refusal('STRIPE_KEY_REFUSED', { why: 'needs-live' }),
    },
    submits: { field: 'key', text: 'key' },
    shows: ({ refusalText }) => refusalText.STRIPE_KEY_REFUSED({ why: 'needs-live' }).what,
  },
}
