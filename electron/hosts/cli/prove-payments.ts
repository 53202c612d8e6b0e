import type { Refusal } from '#shared/contract/refusals'
import { textOf } from '#shared/files/text'
import { englishOf } from '#shared/languages/coded'
import { paymentTestText as text } from '#shared/languages/en/payment-test'
import { refusalInEnglish } from '#shared/languages/en/refusals/in-english'
import type { PaymentTestProgress } from '#shared/stripe/payment-test'
import { modeOfKey } from '#shared/stripe/stripe'
import { version } from '../../../package.json'
import { type PaymentTestOptions, testPayments } from '../../application/startup/payment-test'
import { systemClock as clock } from '../../platform/clock'
import { noLog as log } from '../../platform/logging'
import { readFile } from '../../platform/os/file-system'
import { onStopSignal } from '../../platform/os/signals'
import { recordPass } from '../../services/payment-test'
import { readFormatVersion } from '../../terminal/format-version'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure } from './command'
import { whyNot } from './file-argument'
import { commandActor, commandAuditLog } from './trail'

/** @param forTests only code can send the requests to a stand-in */
export const provePaymentsCommand = (
  forTests: Pick<PaymentTestOptions, 'stripeAt' | 'payWithinMs'> = {},
): CliCommand => ({
  usage: '--key-file FILE | --simulation',
  help: `Tests card payments against a Stripe sandbox, in a temporary venue. It takes about two minutes, and prints two links for
you to pay with a test card. Only a wrong outcome for money fails the test; other differences from the simulation are warnings.

A venue accepts its first live key only after a pass. To record the pass in your venue, give its --data-dir or
--endpoints. Without either, no venue is touched.

  --key-file FILE    a file that contains a test key (rk_test_…). A live key is refused
  --simulation       tests only the built-in simulation, which proves nothing about Stripe

With --json the last line is {"ok","against","result","isRecorded","checks":[{"name","status","differences"}]}.
After Ctrl+C it closes its links, cancels its payments and exits with status 130.`,
  options: { 'key-file': { type: 'string' }, simulation: { type: 'boolean' } },

  async run(invocation) {
    const { values, positionals, flags, io } = invocation
    const file = values['key-file']
    if (positionals.length > 0 || (file === undefined) === (values.simulation !== true))
      throw new CommandFailure('prove-payments takes either --key-file FILE or --simulation.', 2)
    const key = file === undefined ? undefined : await keyIn(String(file))
    const hasVenue = key !== undefined && (values['data-dir'] !== undefined || flags.endpoints.length > 0)
    // If the venue cannot be reached, say so before the user has paid any links.
    if (hasVenue) await withCluster(invocation, readFormatVersion)

    const stopping = new AbortController()
    onStopSignal(() => stopping.abort())
    const signal = AbortSignal.any([invocation.signal, stopping.signal])
    const tell = flags.json ? io.err : io.out
    let [checksTold, linksTold] = [0, false]
    function onProgress({ checks, links }: PaymentTestProgress): void {
      for (const { name, status, differences } of checks.slice(checksTold)) {
        tell(`${text.status[status].padEnd(9)}${text.checks[name]}`)
        for (const { what, expected, found } of differences)
          tell(`${''.padEnd(11)}${text.difference(what, expected, found)}`)
      }
      checksTold = checks.length
      if (linksTold || links.length === 0) return
      linksTold = true
      for (const line of [text.pay, ...links.map(({ url }) => `  ${url}`)]) tell(line)
      if (flags.json) io.out(JSON.stringify({ links }))
    }
    const test = await testPayments({ ...forTests, key, signal, onProgress, version, log })

    const { is, against, checks } = test
    const ok = is === 'passed'
    const isRecorded =
      ok &&
      hasVenue &&
      (await withCluster(invocation, connection =>
        recordPass({ connection, auditLog: commandAuditLog(connection), clock }, commandActor(), test),
      ))
    if (flags.json) io.out(JSON.stringify({ ok, against, result: is, isRecorded, checks }))
    if (ok) tell(key ? passed(test, isRecorded) : `${text.simulationPassed} ${text.onlySimulation}`)
    else io.err(notPassed(test))
    return ok ? 0 : is === 'stopped' ? 130 : 1
  },
})

/** No message quotes the file's name or contents, because either might be a live key. */
async function keyIn(file: string): Promise<string> {
  const bytes = await readFile(file).catch((error: unknown) => {
    throw new CommandFailure(`The key file cannot be read: ${whyNot(error).replaceAll(file, 'FILE')}.`, 2)
  })
  let key = ''
  try {
    key = textOf(bytes).trim()
  } catch {
    // A file that is not text is refused below.
  }
  const mode = modeOfKey(key)
  if (mode === 'test') return key
  const problem = mode ? 'holds a live key, which was not used' : 'must hold one Stripe key and nothing else'
  throw new CommandFailure(`The key file ${problem}. Use a test key, which begins with rk_test_.`, 2)
}

function passed({ checks }: PaymentTestProgress, isRecorded: boolean): string {
  const warned = checks.some(({ status }) => status === 'warning') ? [text.warned] : []
  const recorded = isRecorded
    ? 'The venue now accepts a live key under Manage → Stripe.'
    : 'The pass was not recorded. Before you connect a live key, run the test with the venue’s --data-dir, or under Manage → Stripe.'
  return [text.passed, ...warned, recorded].join(' ')
}

function notPassed({ is, refusal, problem = '' }: PaymentTestProgress): string {
  if (is === 'failed') return `${text.failed} ${text.failedNext}`
  if (is === 'stopped' || is === 'timed-out') return text[is]
  return `${text.unfinished} ${refusal ? refusalInEnglish(refusal as unknown as Refusal) : englishOf(problem)}`
}
