import { isRefusal, Refusal } from '#shared/contract/refusals'
import { coded, messageIn } from '#shared/languages/coded'
import type { PaymentTestProgress } from '#shared/stripe/payment-test'
import { modeOfKey } from '#shared/stripe/stripe'
import { ClusterFailure } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { toldState } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { capability, type Terminal } from '../../terminal/capability'
import { type EditOptions, editRecord } from '../../terminal/edit-record'
import { refusalOf } from '../../terminal/refusing'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'

export interface PaymentTestRun {
  /** A test key. Without one, only the simulation is tested. */
  key: string | undefined
  signal: AbortSignal
  onProgress(progress: PaymentTestProgress): void
}

/** Runs the payment test in a temporary venue, and resolves once that has been removed. */
export type PaymentTester = (run: PaymentTestRun) => Promise<PaymentTestProgress>

/** @throws Refusal `STRIPE_KEY_REFUSED` */
export function requireTestKey(key: string): void {
  const mode = modeOfKey(key)
  if (mode !== 'test') throw new Refusal('STRIPE_KEY_REFUSED', { why: mode ? 'needs-test' : 'not-a-key' })
}

/** The ending of a test that was cut short by this error. */
export function unfinishedBy(error: unknown): Partial<PaymentTestProgress> {
  const cause = error instanceof ClusterFailure ? refusalOf(error) : error
  return isRefusal(cause)
    ? { is: 'unfinished', refusal: { code: cause.code, data: cause.data } }
    : { is: 'unfinished', problem: messageIn(cause) }
}

/** Lets the venue connect a live key if the test has passed against Stripe. @returns whether it has */
export async function recordPass(
  options: EditOptions & { clock: Parameters<typeof instantOf>[0] },
  by: Actor,
  { is, against, checks }: PaymentTestProgress,
): Promise<boolean> {
  if (is !== 'passed' || against !== 'stripe') return false
  const kind = keyspace.config.stripeProof
  await editRecord(options, { kind, key: kind.key(), by, what: coded.thing.stripe() }, () => ({
    value: { at: instantOf(options.clock) },
    action: 'payment-test-passed',
    detail: { warnings: checks.filter(({ status }) => status === 'warning').map(({ name }) => name) },
  }))
  return true
}

/** The payment test on the set-up page. */
export const paymentTestCapability = capability({
  start(terminal: Terminal & { testPayments: PaymentTester }) {
    const state = toldState<{ test?: PaymentTestProgress }>({})
    const onProgress = (test: PaymentTestProgress) => state.set({ test })
    let running: { stopping: AbortController; ended: Promise<void> } | undefined
    terminal.running.atEnd(() => running?.ended)

    async function run(by: Actor, key: string | undefined, signal: AbortSignal): Promise<void> {
      let test: PaymentTestProgress = {
        against: key ? 'stripe' : 'simulation',
        is: 'running',
        checks: [],
        links: [],
      }
      onProgress(test)
      try {
        test = await terminal.testPayments({ key, signal, onProgress })
        await recordPass(terminal, by, test)
      } catch (error) {
        test = { ...test, ...unfinishedBy(error) }
      }
      running = undefined
      onProgress(test)
    }

    const paymentTest: Routes<'paymentTest'>['paymentTest'] = {
      state: (_, signal) => statesOf(state, signal),
      start(by, { key }) {
        if (key !== undefined) requireTestKey(key)
        const stopping = new AbortController()
        running ??= { stopping, ended: run(by, key, AbortSignal.any([stopping.signal, terminal.signal])) }
      },
      stop: () => running?.stopping.abort(),
    }
    return { paymentTest }
  },
  routes: ({ paymentTest }): Routes<'paymentTest'> => ({ paymentTest }),
})
