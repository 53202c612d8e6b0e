/** Print queues on Linux and macOS. Queries use IPP, because `lpstat` does not distinguish cancelled jobs from printed ones. */

import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { askIpp, type IppAttributes } from './ipp'
import type { JobState, Printers, PrintQueue, QueuedJob, QueueProblem } from './model'

const patienceMs = 30_000
const [getJob, getPrinters] = [0x0009, 0x4002]

/** Prefixes of `printer-state-reasons` (RFC 8011, 5.4.12), mapped to the problems shown at the counter. */
const reasons: [RegExp, QueueProblem][] = [
  [/\bmedia-(empty|needed)/, 'out-of-paper'],
  [/\b(cover|door)-open/, 'cover-open'],
  [/\b(offline|connecting-to-device|timed-out)/, 'off'],
  [/\bmedia-jam|-error\b/, 'fault'],
]
/** Values of `printer-state`. */
const [busy, stopped] = ['4', '5']
/** Values of `job-state` (RFC 8011, 5.3.7). The others are stopped, cancelled and aborted. */
const jobStates: Record<string, JobState> = { 3: 'waiting', 4: 'waiting', 5: 'printing', 9: 'printed' }

export function problemOf(printer: IppAttributes): QueueProblem | undefined {
  const state = printer['printer-state']
  if (printer['printer-is-accepting-jobs'] === 'false') return 'refused'
  if (state === stopped) return 'stopped'
  // An idle printer still reports the problems of its last job, even if they were fixed long ago.
  if (state !== busy) return undefined
  return reasons.find(([reason]) => reason.test(printer['printer-state-reasons'] ?? ''))?.[1]
}

const findServer = async () => (await run('lpstat', ['-H'])).trim()

async function listQueues(): Promise<PrintQueue[]> {
  const wanted = ['name', 'info', 'state', 'state-reasons', 'is-accepting-jobs'].map(one => `printer-${one}`)
  const printers = await askIpp(await findServer(), { operation: getPrinters, wanted })
  return printers.map(printer => {
    const name = printer['printer-name'] ?? ''
    return { name, label: printer['printer-info'] || name, problem: problemOf(printer) }
  })
}

/** Submits a document to a queue. @param options as for `lp -o` @throws if CUPS rejects it, or the signal's reason on abort */
export async function submit(
  queue: string,
  { title, bytes, options }: { title: string; bytes: Uint8Array; options: string[] },
  signal: AbortSignal,
): Promise<QueuedJob> {
  const server = await findServer()
  signal.throwIfAborted()
  const answer = await run('lp', ['-d', queue, '-t', title, ...options.flatMap(one => ['-o', one])], bytes)
  // The text around the job's name is localised.
  const jobId = Number.parseInt(answer.toLowerCase().split(`${queue.toLowerCase()}-`).at(-1) ?? '', 10)
  return {
    async state() {
      if (!(jobId > 0)) return 'unknown'
      const jobs = await askIpp(server, { operation: getJob, jobId, wanted: ['job-state'] }).catch(() => {})
      if (!jobs) return 'unknown'
      return jobs[0] ? (jobStates[jobs[0]['job-state'] ?? ''] ?? 'cancelled') : 'gone'
    },
    cancel: async () => void (await run('cancel', [String(jobId)])),
  }
}

export const cups: Omit<Printers, 'openPort'> = {
  queues: () => listQueues().catch(() => 'unknown'),
  queue: name =>
    listQueues().then(
      queues => queues.find(queue => queue.name === name) ?? 'gone',
      () => 'unknown',
    ),
  sendRaw: (queue, job, signal) => submit(queue, { ...job, options: ['raw', 'job-sheets=none'] }, signal),
}

/** Runs a CUPS command without a shell. @returns its output */
async function run(command: string, args: string[], input?: Uint8Array): Promise<string> {
  const running = promisify(execFile)(command, args, { timeout: patienceMs })
  // A command that fails may not read its input. Its exit status reports the failure.
  running.child.stdin?.on('error', () => {}).end(input)
  return (await running).stdout
}
