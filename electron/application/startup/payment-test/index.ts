import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { CheckName, CheckResult, PaymentTestProgress } from '#shared/stripe/payment-test'
import { type PaymentTestRun, requireTestKey, unfinishedBy } from '../../../services/payment-test'
import { missingPermissions, openClient } from '../../../services/stripe'
import { Running } from '../../../terminal/running'
import { type Finding, LinksNotPaid, runChecks } from './checks'
import { startVenue, tester, type VenueOptions } from './venue'

export interface PaymentTestOptions extends VenueOptions, PaymentTestRun {
  /** How long the user has to pay the links. */
  payWithinMs?: number | undefined
}

/**
 * Runs the checks against the simulation, and then against the key's sandbox, in one temporary venue.
 * @throws Refusal `STRIPE_KEY_REFUSED`, before any request, unless the key is a test key
 */
export async function testPayments(options: PaymentTestOptions): Promise<PaymentTestProgress> {
  const { key, signal, payWithinMs = 10 * 60_000 } = options
  if (key !== undefined) requireTestKey(key)
  let test: PaymentTestProgress = {
    against: key ? 'stripe' : 'simulation',
    is: 'running',
    checks: [],
    links: [],
  }
  function tell(change: Partial<PaymentTestProgress>): void {
    test = { ...test, ...change }
    options.onProgress(test)
  }
  const simulated = new Map<CheckName, Finding>()
  const report = (name: CheckName, found: Finding) =>
    tell({ checks: [...test.checks, judge(name, found, simulated.get(name))] })
  const running = new Running()
  const log = options.log.child({ 'labels.training': true })
  try {
    const account = key ? await accountOf(key, options) : { country: 'GB', currency: 'GBP' }
    if (key) report('permissions', {})
    const till = await startVenue({ ...options, log }, account, running, signal)
    const simulation = await till.stripe.simulation()
    await runChecks(till, {
      signal,
      payWithinMs,
      report: key ? (name, found) => simulated.set(name, found) : report,
      async offer(links) {
        for (const { url } of links) await (await simulation.open(url)).pay()
      },
    })
    if (key) {
      await till.stripeSetup.connect(tester, { operationId: newId(), key })
      await runChecks(till, { signal, payWithinMs, report, offer: async links => tell({ links }) })
    }
    return ended({ is: 'passed' })
  } catch (error) {
    if (signal.aborted) return ended({ is: 'stopped' })
    return ended(error instanceof LinksNotPaid ? { is: 'timed-out' } : unfinishedBy(error))
  } finally {
    await running.close()
  }

  /** A wrong outcome for money is the result, whatever happened after it. */
  function ended(how: Partial<PaymentTestProgress>): PaymentTestProgress {
    const hasFailed = test.checks.some(({ status }) => status === 'failed')
    return { ...test, links: [], ...(hasFailed ? { is: 'failed' } : how) }
  }
}

/** A reader takes only the currency of its account's country, so the venue adopts both. */
async function accountOf(key: string, { stripeAt }: VenueOptions) {
  const call = await openClient(key, stripeAt)
  const lacks = await missingPermissions(call)
  if (lacks.length > 0) throw new Refusal('STRIPE_KEY_REFUSED', { why: 'lacks', lacks })
  const { country = 'GB', default_currency = 'gbp' } = await call(api => api.accounts.retrieveCurrent())
  return { country, currency: default_currency.toUpperCase() }
}

function judge(name: CheckName, { money = {}, seen = {}, usual }: Finding, simulated?: Finding): CheckResult {
  const differing = (pairs: [what: string, pair: [unknown, unknown]][]) =>
    pairs
      .map(([what, [expected, found]]) => ({
        what,
        expected: `${expected ?? '–'}`,
        found: `${found ?? '–'}`,
      }))
      .filter(({ expected, found }) => expected !== found)
  const wrong = differing(Object.entries(money))
  const expected = Object.entries(usual ?? simulated?.seen ?? {})
  const unusual = differing(expected.map(([what, value]) => [what, [value, seen[what]]]))
  const status = wrong.length > 0 ? 'failed' : unusual.length > 0 ? 'warning' : 'ok'
  return { name, status, differences: [...wrong, ...unusual] }
}
