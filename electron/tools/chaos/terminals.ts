import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bundled } from '../bench/bundled'
import { startProcess, type TaskProcess } from '../bench/processes'
import { type FaultProxy, startFaultProxy } from '../testing/fault-proxy'
import type { ChaosAttempt, ReplicaSnapshot } from './history'
import { withEdits } from './mutants/edits'
import type { LateMessage, Weather } from './till/network'
import { readAttempts } from './till/recorder'
import type { ChaosStartInput, ChaosTerminalTasks } from './till/terminal-process'

/** The chaos test's handle on a terminal. It stays valid across restarts of the terminal's process. */
export interface ChaosTerminal extends AsyncDisposable {
  readonly id: string
  /** One proxy in front of each node. */
  readonly proxies: readonly FaultProxy[]
  /** Starts a process on the terminal's data folder. Resolves once it has recovered and is selling. */
  start(): Promise<void>
  /** Sends SIGKILL and waits for the process to end. */
  kill(): Promise<void>
  freeze(): void
  thaw(): void
  weather(weather: Weather): Promise<void>
  /** Stops its windows. @throws if they do not stop in time. */
  stop(): Promise<void>
  finishStripeWork(): Promise<void>
  picture(revision: number, withinMs: number): Promise<ReplicaSnapshot | undefined>
  /** The terminal's attempts, across all restarts. */
  attempts(): Promise<ChaosAttempt[]>
}

export interface TerminalSettings
  extends Omit<ChaosStartInput, 'id' | 'endpoints' | 'dataDir' | 'recordPath' | 'life'> {
  /** The nodes' direct endpoints. */
  nodes: readonly string[]
  /** The terminal script of another release. */
  tillScript: string | undefined
  onLate(message: LateMessage): void
}

let bundle: Promise<string> | undefined

/** The chaos test restarts its terminals repeatedly, and a bundled script starts in a quarter of the time. */
function ownScript(): Promise<string> {
  bundle ??= bundled(join(import.meta.dirname, 'till', 'terminal-process.ts'), [withEdits])
  return bundle
}

export async function createTerminal(id: string, settings: TerminalSettings): Promise<ChaosTerminal> {
  const { nodes, onLate, tillScript, ...rest } = settings
  const script = tillScript ?? (await ownScript())
  const dataDir = await mkdtemp(join(tmpdir(), `box-office-campaign-${id}-`))
  const recordPath = join(dataDir, 'attempts.ndjson')
  const proxies = await Promise.all(nodes.map(startFaultProxy))
  const endpoints = proxies.map(({ address }) => address)
  let running: TaskProcess<ChaosTerminalTasks> | undefined
  let life = 0
  const alive = () => {
    if (!running) throw new Error(`${id} is not running`)
    return running
  }
  return {
    id,
    proxies,
    async start() {
      const started = startProcess<ChaosTerminalTasks>(script, note => onLate(note as LateMessage))
      running = started
      await started.ask('start', { ...rest, id, endpoints, dataDir, recordPath, life: life++ })
    },
    async kill() {
      const killed = alive()
      killed.signal('SIGKILL')
      await killed.gone
    },
    freeze: () => alive().signal('SIGSTOP'),
    thaw: () => alive().signal('SIGCONT'),
    weather: weather => alive().ask('weather', weather),
    stop: () => alive().ask('stop', undefined as never),
    finishStripeWork: () => alive().ask('finishStripeWork', undefined as never),
    picture: (revision, withinMs) => alive().ask('picture', { revision, withinMs }),
    attempts: () => readAttempts(recordPath, id),
    async [Symbol.asyncDispose]() {
      if (running) {
        running.signal('SIGKILL')
        await running.gone
      }
      for (const proxy of proxies) await proxy.close()
      await rm(dataDir, { recursive: true, force: true })
    },
  }
}
