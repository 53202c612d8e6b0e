import { type Histogram, type Measurements, quantileMs } from './measurements'

/** A member's recent performance: 99th percentiles over five minutes, and counts over fifteen minutes. */
export interface NodePerformance {
  quotaBytes: number
  /** Undefined if there were no samples. */
  fsyncMs: number | undefined
  commitMs: number | undefined
  peerMs: number | undefined
  leaderChanges: number
  handOvers: number
  proposalsFailed: number
}

/** The time windows used by etcd's own alerts (etcd `contrib/mixin/mixin.libsonnet`). */
const timesOverMs = 5 * 60_000
export const countsOverMs = 15 * 60_000

/** Computes a member's recent performance from its latest readings. */
export class PaceKeeper {
  #readings: { at: number; measured: Measurements }[] = []

  /** @param at milliseconds on a monotonic clock */
  add(at: number, measured: Measurements): NodePerformance {
    // A restarted member's counters begin at zero, so discard the earlier readings.
    if (this.#readings.at(-1)?.measured.startedAt !== measured.startedAt) this.#readings = []
    this.#readings.push({ at, measured })
    // Keep one reading from before the window as a baseline.
    while ((this.#readings[1]?.at ?? at) <= at - countsOverMs) this.#readings.shift()
    const since = (ms: number) =>
      this.#readings.findLast(reading => reading.at <= at - ms) ?? this.#readings[0]
    const slowest = (times: (of: Measurements) => Histogram) => {
      const before = since(timesOverMs)
      const isOnly = before?.measured === measured
      return quantileMs(before && !isOnly ? times(before.measured) : undefined, times(measured), 0.99)
    }
    const first = since(countsOverMs)?.measured ?? measured
    return {
      quotaBytes: measured.quotaBytes,
      fsyncMs: slowest(of => of.fsync),
      commitMs: slowest(of => of.commit),
      peerMs: slowest(of => of.peerRoundTrip),
      leaderChanges: measured.leaderChanges - first.leaderChanges,
      handOvers: measured.handOvers - first.handOvers,
      proposalsFailed: measured.proposalsFailed - first.proposalsFailed,
    }
  }
}
