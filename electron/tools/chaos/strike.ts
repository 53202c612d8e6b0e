import { setTimeout as pause } from 'node:timers/promises'
import { type Random, seededRandom } from '../../services/demo/venue/random'
import { sharedNow } from '../bench/clock'
import { series } from './faults'
import type { ChaosEnvironment, ChaosFault } from './faults/fault'
import type { ChaosOptions } from './options'

export interface Struck {
  name: string
  at: number
}

const pauseBetweenFaultsMs = 1_500
/** The time allowed for recovery from the last fault. */
const healWithinMs = 90_000

/** Runs all fault series until there has been enough activity. */
export async function strike(
  options: ChaosOptions,
  arena: Omit<ChaosEnvironment, 'random' | 'strike'>,
  made: ReadonlySet<string>,
  elapsed: () => number,
) {
  const { orders, seed, signal, onProgress = () => {} } = options
  const struck: Struck[] = []
  const failed = new AbortController()
  const isOver = () =>
    signal?.aborted ||
    failed.signal.aborted ||
    elapsed() > options.mostMs ||
    (elapsed() > options.leastMs && made.size >= orders && struck.length >= options.leastFaults)
  const failing = Promise.all(
    Object.entries(series).map(([name, faults]) => {
      const chosen = faults.filter(fault => options.faults?.includes(fault.name) ?? true)
      return keepFailing(chosen, arena, seededRandom(seed, name), isOver, fault => {
        struck.push({ name: fault.name, at: sharedNow() })
        onProgress(`${Math.round(elapsed() / 1_000)} s, ${made.size} orders: ${fault.name}`)
      }).catch((error: unknown) => failed.abort(error))
    }),
  )
  // If one series fails, the other may hang, for example while waiting for a terminal to start.
  await Promise.race([
    withTimeLimit(failing, options.mostMs + healWithinMs, 'a fault has no end'),
    once(failed),
  ])
  failed.signal.throwIfAborted()
  return struck
}

/** Injects faults one at a time, each kind equally often, until the run ends. */
async function keepFailing(
  faults: readonly ChaosFault[],
  arena: Omit<ChaosEnvironment, 'random' | 'strike'>,
  random: Random,
  isOver: () => boolean | undefined,
  onStrike: (fault: ChaosFault) => void,
): Promise<void> {
  let bag: ChaosFault[] = []
  while (!isOver()) {
    if (bag.length === 0) bag = random.shuffled(faults)
    const fault = bag.pop()
    if (!fault) {
      await pause(pauseBetweenFaultsMs)
      continue
    }
    try {
      await fault.run({ ...arena, random, strike: () => onStrike(fault) })
    } catch (error) {
      throw new Error(`“${fault.name}” could not be made good: ${error}`, { cause: error })
    }
    await pause(random.below(2 * pauseBetweenFaultsMs))
  }
}

const once = ({ signal }: AbortController) =>
  new Promise<void>(resolve => signal.addEventListener('abort', () => resolve(), { once: true }))

export async function withTimeLimit<T>(work: Promise<T>, ms: number, otherwise: string): Promise<T> {
  const late = new AbortController()
  const limit = pause(ms, undefined, { signal: late.signal, ref: false }).then(() => {
    throw new Error(otherwise)
  })
  limit.catch(() => undefined)
  return Promise.race([work, limit]).finally(() => late.abort())
}
