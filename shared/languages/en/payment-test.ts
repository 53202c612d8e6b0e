import type { CheckName } from '../../stripe/payment-test'

const checks: Record<CheckName, string> = {
  permissions: 'The key has every permission',
  reader: 'A simulated reader is registered',
  sale: 'A card is charged at the reader',
  decline: 'A declined card is not charged',
  abort: 'An aborted payment is not charged',
  repeat: 'A repeated request makes one payment',
  refund: 'The reader’s payment is refunded',
  link: 'A link’s payment is captured',
  'released-link': 'A released order’s payment is cancelled',
  'link-refund': 'The link’s payment is refunded',
  events: 'Stripe reports the payments',
  'clean-up': 'Nothing is left open',
}

export const paymentTestText = {
  title: 'Payment test',
  intro:
    'This test must pass before you connect the first live key. It takes about two minutes, and makes payments in a temporary venue and a Stripe sandbox, so no real money moves.',
  hasPassed: 'Passed',
  key: 'Test key',
  keyHint:
    'In a Stripe sandbox, create a restricted key with the permissions listed on this page. It is not saved.',
  needsTestKey: 'Paste a test key, which begins with rk_test_.',
  start: 'Run payment test',
  simulate: 'Test the simulation',
  stop: 'Stop test',
  running: 'Testing…',
  onlySimulation: 'This run uses only the simulation, so it proves nothing about Stripe.',
  checks,
  status: { ok: 'OK', warning: 'Warning', failed: 'Failed' },
  difference: (what: string, expected: string, found: string) =>
    `${what}: expected ${expected}, found ${found}`,
  pay: 'Open each link in a browser within ten minutes. Pay with the test card 4242 4242 4242 4242, any future expiry date and any security code.',
  copy: 'Copy link',
  copied: 'Copied',
  passed: 'The payment test has passed.',
  simulationPassed: 'The simulation has passed.',
  warned: 'The warnings show where Stripe differs from the simulation. They do not block a live key.',
  failed: 'The payment test has failed, because a payment had the wrong outcome.',
  failedNext: 'Do not take real payments through Stripe. Please report the failed checks.',
  stopped: 'The payment test was stopped.',
  'timed-out': 'The links were not paid in time. Run the test again.',
  unfinished: 'The payment test could not be completed.',
}
