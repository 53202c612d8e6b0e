import type { Clock } from '../platform/clock'

/** How long a confirmation counts towards the admin statistics. */
const keptMs = 15 * 60_000
/** How many recent confirmations are used to calculate the latency shown on every screen. */
const latest = 15

/** How long the cluster took to confirm a series of writes. */
export interface Confirmations {
  add(ms: number): void
  onAdd(listener: (ms: number) => void): void
  /** The last confirmation. `at` is in milliseconds since the epoch. */
  readonly last: { at: number; ms: number } | undefined
  /** The median of the latest confirmations, in milliseconds. */
  readonly nowMs: number | undefined
  /** The median and the 99th percentile of the last fifteen minutes. */
  readonly lately: { medianMs: number; slowMs: number; count: number } | undefined
}

export function createConfirmations(clock: Pick<Clock, 'now' | 'monotonic'>): Confirmations {
  const confirmed: { at: number; ms: number }[] = []
  const listeners: ((ms: number) => void)[] = []
  let last: Confirmations['last']
  /** Drops old confirmations even when no new ones arrive, because they no longer reflect the current state. */
  const recent = () => {
    const oldest = clock.monotonic() - keptMs
    while (confirmed[0] && confirmed[0].at < oldest) confirmed.shift()
    return confirmed
  }
  return {
    add(ms) {
      last = { at: clock.now(), ms }
      recent().push({ at: clock.monotonic(), ms })
      for (const listener of listeners) listener(ms)
    },
    onAdd: listener => void listeners.push(listener),
    get last() {
      return last
    },
    get nowMs() {
      return quantile(recent().slice(-latest), 0.5)
    },
    get lately() {
      const medianMs = quantile(recent(), 0.5)
      const slowMs = quantile(confirmed, 0.99)
      if (medianMs === undefined || slowMs === undefined) return undefined
      return { medianMs, slowMs, count: confirmed.length }
    },
  }
}

function quantile(of: readonly { ms: number }[], share: number): number | undefined {
  const sorted = of.map(({ ms }) => ms).sort((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))]
}
