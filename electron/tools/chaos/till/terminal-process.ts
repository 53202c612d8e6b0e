import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { keptIn } from '../../../cluster/data-folder'
import { connect } from '../../../cluster/etcd/connection'
import { ClusterFailure } from '../../../cluster/etcd/model'
import { keyspace, slotPart } from '../../../data/keyspace'
import { stateOf } from '../../../data/replica'
import { type Clock, systemClock } from '../../../platform/clock'
import { type Random, seededRandom } from '../../../services/demo/venue/random'
import { keepPresence, type Presence } from '../../../terminal/presence'
import { serveTasks } from '../../bench/processes'
import { quietLog } from '../../testing/log'
import { startTerminal, type TestTerminal } from '../../testing/terminal'
import type { ReplicaSnapshot, Subject } from '../history'
import { mutants } from '../mutants'
import type { MutantContext } from '../mutants/mutant'
import type { StripeAccess } from '../stripe'
import { type ChaosDoor, openChaosDoor } from './door'
import { throughWeather, type Weather } from './network'
import { operations } from './operations'
import { openRecorder, type Recorder } from './recorder'
import { runWindow } from './run-window'
import { connectStripe, finishStripeWork } from './stripe'

/* A chaos test terminal. Its windows make random sales until they are stopped or the process is killed. */

export interface ChaosStartInput {
  id: string
  namespace: string
  /** The proxies, one in front of each node. */
  endpoints: string[]
  dataDir: string
  recordPath: string
  seed: number
  /** The number of times this terminal has been started before. */
  life: number
  windows: number
  /** A window's mean pause between operations. */
  thinkMs: number
  holdTtlMs: number
  /** How far the terminal's clock is ahead of the correct time. */
  clockAheadMs: number
  mutant: string | undefined
  /** Undefined in a run without Stripe. */
  stripe: StripeAccess | undefined
  /** Limits the run to the operations with these names. Default: all. */
  operations: readonly string[] | undefined
}

let weather: Weather = 'fair'
let working = true
let terminal: TestTerminal | undefined
let presence: Presence | undefined
let door: ChaosDoor | undefined
let recorder: Recorder
let work: Promise<void>[] = []

const clockOf = ({ clockAheadMs }: ChaosStartInput): Clock => ({
  ...systemClock,
  now: () => systemClock.now() + clockAheadMs,
})

/** Retries startup if it fails because of the cluster, as the application does. */
async function startUntilReady(input: ChaosStartInput, random: Random): Promise<TestTerminal> {
  const { id, namespace, dataDir, holdTtlMs, stripe } = input
  const clock = clockOf(input)
  for (;;) {
    const life: MutantContext = { recovering: true }
    const real = connect({ endpoints: input.endpoints, namespace, seed: id, log: quietLog })
    const through = throughWeather(real, () => weather, random)
    const connection = mutants[input.mutant ?? '']?.wrap?.(through, life) ?? through
    try {
      presence = await keepPresence({
        connection,
        terminalId: id,
        folder: dataDir,
        lastLife: keptIn(dataDir).lastLife,
        clock,
        offsetMs: () => terminal?.clock.offsetMs() ?? 0,
        log: quietLog,
        onBeat: () => {},
      })
      const started = await startTerminal(
        { connection: () => connection },
        {
          id,
          namespace,
          dataDir,
          holdTtlMs,
          clock,
          ordersAtOnce: 2,
          version: 'campaign',
          ...(stripe && { stripeAt: stripe.url }),
        },
      )
      life.recovering = false
      return started
    } catch (error) {
      await presence?.close()
      connection.close()
      if (!(error instanceof ClusterFailure) && !isRefusal(error)) throw error
      await pause(200)
    }
  }
}

/** An order or step that this terminal's journal records as started, and its outcome. */
type PendingOutcome = { subject: Subject; done: boolean | undefined }

async function journalled(dataDir: string): Promise<Map<string, PendingOutcome>> {
  const text = await readFile(join(dataDir, 'journal.ndjson'), 'utf8').catch(() => '')
  const entries = new Map<string, PendingOutcome>()
  for (const line of text.slice(0, text.lastIndexOf('\n') + 1).split('\n')) {
    if (line === '') continue
    const { t, orderId = '', operationId = '' } = JSON.parse(line) as Record<string, string | undefined>
    if (t === 'begin') entries.set(orderId, { subject: { does: 'make-order', orderId }, done: undefined })
    if (t === 'step')
      entries.set(operationId, { subject: { does: 'change-order', orderId, operationId }, done: undefined })
    const entry = entries.get(t?.startsWith('step') ? operationId : orderId)
    if (entry && (t === 'sold' || t === 'step-done')) entry.done = true
    if (entry && (t === 'not-sold' || t === 'step-not-done')) entry.done = false
  }
  return entries
}

/** Records how recovery resolved each operation that was pending before the restart: completed or abandoned. */
async function recordRecovery(before: ReadonlyMap<string, PendingOutcome>, dataDir: string): Promise<void> {
  const after = await journalled(dataDir)
  for (const [id, { subject, done }] of before) {
    const now = after.get(id)?.done
    if (done !== undefined || now === undefined) continue
    await recorder.attempt('recover', subject, async () => {
      if (!now) throw new Refusal('ORDER_ABANDONED', { orderId: id })
    })
  }
}

const tasks = {
  async start(input: ChaosStartInput): Promise<void> {
    const { seed, id, life, windows, thinkMs } = input
    process.env.CAMPAIGN_MUTANT = input.mutant ?? ''
    recorder = openRecorder(input.recordPath)
    const open = await journalled(input.dataDir)
    const started = await startUntilReady(input, seededRandom(seed, id, life, 'network'))
    terminal = started
    if (input.stripe) await connectStripe(started, input.stripe)
    door = await openChaosDoor(started)
    await recordRecovery(open, input.dataDir)
    const known = operations.filter(
      ({ name, notIn }) => input.operations?.includes(name) ?? notIn !== 'chaos',
    )
    work = Array.from({ length: windows }, (_, n) => {
      const random = seededRandom(seed, id, life, n)
      const own = { random, held: [], unsettled: [], sold: [], visits: [] }
      const window = { terminal: started, door, clock: started.clock, recorder, ...own }
      return runWindow(window, known, thinkMs, () => working)
    })
  },

  async weather(next: Weather): Promise<void> {
    weather = next
  },

  /** Stops the windows, which first settle and release anything still open. Also stops expiry, so that all writes cease. */
  async stop(): Promise<void> {
    working = false
    await Promise.all(work)
    await door?.handedIn()
    await terminal?.drawers.stop()
    terminal?.expiry.close()
    terminal?.events.cancellations.close()
    terminal?.moves.finishing.close()
    await presence?.close()
  },

  finishStripeWork: async () => terminal && finishStripeWork(terminal),

  /** Returns this terminal's view of the data once it has reached `revision`, or after `withinMs`. */
  async picture({
    revision,
    withinMs,
  }: {
    revision: number
    withinMs: number
  }): Promise<ReplicaSnapshot | undefined> {
    if (!terminal) return undefined
    const { replica, id } = terminal
    const late = new AbortController()
    await Promise.race([
      replica.reached(revision),
      pause(withinMs, undefined, { signal: late.signal }).catch(() => undefined),
    ])
    late.abort()
    const claims = new Map<string, string>()
    for (const [eventId, { areas }] of replica.state.inventories)
      for (const [areaId, { claims: packed }] of areas)
        for (let slot = 0; slot < packed.length; slot++) {
          const state = stateOf(packed, slot)
          if (state !== '.') claims.set(keyspace.claim.key(eventId, areaId, slotPart(slot)), state)
        }
    for (const key of replica.state.returning.keys()) claims.delete(key)
    const baskets = new Map([...replica.state.baskets].map(([key, { modRevision }]) => [key, modRevision]))
    return { terminalId: id, revision: replica.state.revision, claims, baskets }
  },
}

export type ChaosTerminalTasks = typeof tasks

serveTasks(tasks, async () => terminal?.crash())
