import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { seededRandom } from '../../services/demo/venue/random'
import { keepReportingCopy } from '../testing/reporting-copy'
import { audit, quiet } from './aftermath'
import { Belongings } from './belongings'
import { type ChaosViolation, check } from './checker'
import { trailOf } from './checker/trail'
import { startChaosCluster } from './cluster'
import type { ChaosEnvironment } from './faults/fault'
import type { ChaosAttempt } from './history'
import { observe } from './observer'
import type { ChaosOptions } from './options'
import { allowingKnownBugs, previousRelease, unpackRelease } from './other-release'
import { copyViolations } from './reporting-copy'
import { runRestores } from './restore'
import { type ChaosResult, countMet, resultOf } from './result'
import { strike, withTimeLimit } from './strike'
import { openStripe } from './stripe'
import { type ChaosTerminal, createTerminal, type TerminalSettings } from './terminals'
import type { LateMessage } from './till/network'
import { openVenue, requireShifts } from './venue'

const windowsPerTerminal = 3
const holdTtlMs = 8_000
/** One terminal's clock is an hour ahead. */
const wrongByMs = 3_600_000
/** The maximum time that a terminal's windows need to stop. Each of their operations has its own timeout. */
const stopWithinMs = 60_000
/** Estimates of the operations per order, the duration of an operation, and the share of time when selling is possible. */
const operationsPerOrder = 5
const operationMs = 60
const sellingShare = 0.35
/** A generous limit for the reporting copy to catch up: it is normally a second behind the sales. */
const copyWithinMs = 30_000

/** Sells under faults and checks the history. @throws Error if the chaos test itself could not run. */
export async function runChaosTest(options: ChaosOptions): Promise<ChaosResult> {
  if (options.restores) return runRestores(options, options.restores)
  const { orders, seed, signal, onProgress = () => {} } = options
  const namespace = `campaign-${randomUUID()}/`
  const began = performance.now()
  await using stack = new Belongings()
  const quotaBytes = 32 * 1024 ** 2 + orders * 16 * 1024
  const { nodes, mutant } = options
  const cluster = stack.use(await startChaosCluster({ nodes, quotaBytes, namespace, mutant }))
  const { direct } = cluster
  const { revision: before } = await direct.range('', '\0', { limit: 1 })
  const made = new Set<string>()
  const observer = stack.use(
    observe({
      endpoints: cluster.endpoints,
      namespace,
      from: before + 1,
      onStep({ changes }) {
        for (const { key, value } of changes)
          if (key.startsWith('order:') && value?.includes('"status":"sold"')) made.add(key)
      },
    }),
  )
  await openVenue(direct, orders, options.beside ? previousRelease.level : undefined)
  if (options.operations?.includes('open a shift') ?? true) await requireShifts(direct)
  // The previous release cannot read the format that Stripe needs.
  const hasStripe = !options.beside && (options.operations?.includes('sell through a link') ?? true)
  const stripe = hasStripe ? stack.use(await openStripe(direct)) : undefined
  const copy = stack.use(await keepReportingCopy(direct))

  const lateMessages = keepLate(direct)
  const terminals = await startTerminals(options, stack, {
    namespace,
    nodes: cluster.endpoints,
    onLate: lateMessages.deliver,
    stripe: stripe?.access,
  })
  stripe?.play(seededRandom(seed, 'stripe'))
  onProgress(
    `After ${Math.round((performance.now() - began) / 1_000)} s ${options.terminals} terminals sell on ${options.nodes} nodes, seed ${seed}`,
  )

  const startedAt = performance.now()
  const elapsed = () => performance.now() - startedAt
  const arena = { cluster, terminals, observer }
  const struck = await strike(options, arena, made, elapsed)
  onProgress(`${Math.round(elapsed() / 1_000)} s, ${made.size} orders: enough`)

  await cluster.whole()
  const stopped = terminals.map(terminal =>
    withTimeLimit(terminal.stop(), stopWithinMs, `${terminal.id} does not stop`),
  )
  await Promise.all(stopped)
  onProgress(`${Math.round(elapsed() / 1_000)} s: every window is closed`)
  // Selling has stopped, so there is no point in delaying the late messages any longer. Deliver them now.
  await lateMessages.deliverAll()
  onProgress(`${Math.round(elapsed() / 1_000)} s: every late message has arrived`)
  const atStripe = await stripe?.settle(() => Promise.all(terminals.map(one => one.finishStripeWork())))
  const { revision, pictures, finally: finalKeys } = await quiet(arena)
  await observer.reached(revision)
  onProgress(`${Math.round(elapsed() / 1_000)} s: nothing changes any more`)
  const attempts = (await Promise.all(terminals.map(terminal => terminal.attempts()))).flat()
  // A basket's lease may expire after the terminals' views were captured, so ignore those later revisions.
  const steps = observer.steps.filter(step => step.revision <= revision)
  const { forgotten } = observer
  const verdict = check({ steps, forgotten, attempts, finally: finalKeys, pictures })
  const audited = await audit(cluster.endpoints, namespace)
  const inReports = await withTimeLimit(
    copyViolations(copy, direct, audited.kept),
    copyWithinMs,
    'the reports do not catch up',
  ).catch((error: unknown): ChaosViolation[] => [
    { rule: 'reports-fail', counts: 'other', about: String(error) },
  ])
  const withTrails = [...audited.violations, ...(atStripe?.violations ?? [])].map(violation => ({
    ...violation,
    trail: trailOf(violation.about, { steps: observer.steps, attempts }),
  }))
  const violations = [...verdict.violations, ...inReports, ...withTrails]
  const met = countMet(struck, attempts)
  const seconds = (performance.now() - began) / 1_000
  const soldLongEnough = elapsed() >= options.leastMs
  const voidBecause = [
    ...(observer.problem ? [`the witness is not complete: ${observer.problem}`] : []),
    ...(soldLongEnough && !signal?.aborted ? [] : ['it was too short']),
    ...(made.size < orders ? [`only ${made.size} orders were made`] : []),
    ...terminals.filter(({ id }) => !hasSold(id, attempts)).map(({ id }) => `${id} sold nothing`),
    ...(struck.length < options.leastFaults ? [`only ${struck.length} faults struck`] : []),
    ...(verdict.ambiguous < options.leastAmbiguous
      ? [`only ${verdict.ambiguous} operations were ambiguous`]
      : []),
    ...(met < options.leastMet * struck.length
      ? [`only ${met} of ${struck.length} faults met an operation`]
      : []),
  ]
  const run = { orders: verdict.orders, revisions: observer.steps.length, seconds, stripe: atStripe?.figures }
  return resultOf(options, { ...run, struck, attempts, voidBecause, violations })
}

/** A terminal whose requests are all refused breaks no rule, and the other terminals' orders would mask the problem. */
const hasSold = (id: string, attempts: readonly ChaosAttempt[]) =>
  attempts.some(
    ({ terminalId, subject, outcome }) =>
      terminalId === id && subject.does === 'make-order' && outcome === 'ok',
  )

/** Messages that the network has held back. Each is delivered after its delay, or by `deliverAll`. */
function keepLate(direct: ChaosEnvironment['cluster']['direct']) {
  const underWay = new Set<Promise<unknown>>()
  let close = () => {}
  const closed = new Promise<void>(resolve => {
    close = resolve
  })
  const deliver = ({ late, delayMs }: LateMessage) => {
    const arrival = Promise.race([pause(delayMs, undefined, { ref: false }), closed])
      .then(() => direct.txn(late))
      .catch(() => undefined)
      .finally(() => underWay.delete(arrival))
    underWay.add(arrival)
  }
  const deliverAll = () => {
    close()
    return Promise.all(underWay)
  }
  return { deliver, deliverAll }
}

async function startTerminals(
  options: ChaosOptions,
  stack: Belongings,
  way: Pick<TerminalSettings, 'namespace' | 'nodes' | 'onLate' | 'stripe'>,
) {
  const { orders, seed, mutant } = options
  const perTerminal = options.windows ?? windowsPerTerminal
  const windows = options.terminals * perTerminal
  const thinkMs =
    options.thinkMs ??
    Math.max(0, (windows * sellingShare * options.leastMs) / (orders * operationsPerOrder) - operationMs)
  const other = options.beside === undefined ? undefined : stack.use(await unpackRelease(options.beside))
  const terminals: ChaosTerminal[] = []
  for (let n = 1; n <= options.terminals; n++) {
    const id = `T${String(n).padStart(2, '0')}`
    const { operations } = options
    const clockAheadMs = n === options.terminals ? wrongByMs : 0
    const settings = { ...way, seed, thinkMs, holdTtlMs, clockAheadMs, mutant, operations }
    const tillScript = n % 2 === 0 ? other?.tillScript : undefined
    const terminal = stack.use(await createTerminal(id, { ...settings, windows: perTerminal, tillScript }))
    const attempts = async () => (await terminal.attempts()).map(allowingKnownBugs)
    terminals.push(tillScript ? { ...terminal, attempts } : terminal)
  }
  await Promise.all(terminals.map(terminal => terminal.start()))
  return terminals
}
