import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { isRefusal } from '#shared/contract/refusals'
import { refusalInEnglish } from '#shared/languages/en/refusals/in-english'
import { version } from '../../../../package.json'
import { removeLeftCopies, temporaryFolder } from '../../../cluster/etcd/backup/throw-away'
import { readFile, rm } from '../../../platform/os/file-system'
import { onStopSignal } from '../../../platform/os/signals'
import { unlessAborted } from '../../../terminal/patience'
import { CommandFailure, type Io, type StandaloneCommand } from '../command'
import { type Steps, stepsAt } from './steps'
import { tillIn } from './till'

interface StepResult {
  name: string
  ok: boolean
  seconds: number
  detail: string
}

/** A step normally takes seconds. This timeout only catches hangs, and allows time to download etcd. */
const stepLimitMinutes = 3
const interrupted = 130

/** `cli self-test`: checks whether the application works on this computer. */
export const selfTestCommand: StandaloneCommand = {
  isStandalone: true,
  usage: '[--json]',
  help: `Checks that the application works on this computer. In a temporary folder it starts a cluster, sells a ticket, renders
it, runs a report, makes a backup, restores it and restarts. It prints one line for each step, and stops at the first that
fails. It does not touch your data or a running till, and listens only on 127.0.0.1.

With --json the last line is {"ok","version","seconds","steps":[{"name","ok","seconds","detail"}]}.

Exit status: 0 every step passed; 1 a step failed; 2 usage error; ${interrupted} interrupted.`,
  options: { json: { type: 'boolean' } },

  async run({ values, positionals, io, signal: ctrlC }) {
    if (positionals.length > 0)
      throw new CommandFailure(`self-test takes no arguments, not "${positionals[0]}".`, 2)
    // The test's temporary venue stays off the network.
    process.env.TICKETCD_DISCOVERY = 'off'
    const begunAt = performance.now()
    const ending = new AbortController()
    onStopSignal(() => ending.abort())
    const signal = AbortSignal.any([ctrlC, ending.signal])
    const tell = values.json ? io.err : io.out
    const steps: StepResult[] = []
    const till = tillIn(await newFolder(), signal)
    try {
      for await (const step of resultsOf(stepsAt(till, io, signal), signal)) {
        steps.push(step)
        tell(
          `${step.ok ? 'ok    ' : 'FAILED'} ${step.name.padEnd(8)}${step.seconds.toFixed(1).padStart(5)} s  ${step.detail}`,
        )
      }
      if (signal.aborted) {
        io.err('The self-test was interrupted.')
        return interrupted
      }
    } finally {
      ending.abort()
      await till.stop()
      if (steps.some(step => !step.ok)) await showLoggedErrors(till.dataDir, io)
      await rm(till.dataDir, { recursive: true, force: true })
      await removeLeftCopies()
    }
    const failed = steps.find(step => !step.ok)
    const seconds = secondsSince(begunAt)
    if (values.json) io.out(JSON.stringify({ ok: !failed, version, seconds, steps }))
    if (failed)
      throw new CommandFailure(`The self-test failed at the step "${failed.name}". ${failed.detail}`)
    tell(`Version ${version} passed the self-test in ${seconds} s.`)
    return 0
  },
}

const secondsSince = (ms: number) => Math.round((performance.now() - ms) / 100) / 10

const newFolder = () =>
  temporaryFolder().catch((error: unknown) => {
    throw new CommandFailure(`The self-test cannot create a temporary folder: ${sentenceOf(error)}`)
  })

/** Runs the steps in order, until one fails or `signal` aborts. */
async function* resultsOf(steps: Steps, signal: AbortSignal): AsyncGenerator<StepResult> {
  for (const [name, step] of Object.entries(steps)) {
    const begunAt = performance.now()
    const tooLate = AbortSignal.timeout(stepLimitMinutes * 60_000)
    try {
      const detail = await unlessAborted(step(), AbortSignal.any([signal, tooLate]))
      yield { name, ok: true, seconds: secondsSince(begunAt), detail }
    } catch (error) {
      const detail = tooLate.aborted
        ? `It did not finish within ${stepLimitMinutes} minutes.`
        : sentenceOf(error)
      if (!signal.aborted) yield { name, ok: false, seconds: secondsSince(begunAt), detail }
      return
    }
  }
}

function sentenceOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  // The router wraps a service's refusal.
  return isRefusal(error.cause) ? refusalInEnglish(error.cause) : error.message
}

/** Prints the logged errors. The log is deleted with the folder, and pages never receive the cause of an unexpected error. */
async function showLoggedErrors(dataDir: string, io: Io): Promise<void> {
  const folder = join(dataDir, 'logs')
  for (const name of await readdir(folder).catch(() => []))
    for (const line of (await readFile(join(folder, name), 'utf8')).split('\n'))
      if (line.includes('"log.level":"error"')) io.err(`From the log: ${line}`)
}
