import type { MonitoredNode } from './node'
import { countsOverMs } from './pace'

/**
 * Counts requested leader changes. Only the old leader records such a change, so this class remembers it while that node
 * is unreachable and after it restarts.
 */
export class HandOvers {
  #counted = new Map<string, number>()
  #seenAt: number[] = []

  /** @param now milliseconds on a monotonic clock */
  among(nodes: readonly Pick<MonitoredNode, 'name' | 'pace'>[], now: number): number {
    let told = 0
    for (const { name, pace } of nodes) {
      if (!pace) continue
      for (let n = this.#counted.get(name) ?? 0; n < pace.handOvers; n++) this.#seenAt.push(now)
      this.#counted.set(name, pace.handOvers)
      told += pace.handOvers
    }
    // The change drops out of the other nodes' counts at one of their next readings.
    this.#seenAt = this.#seenAt.filter(at => now - at < countsOverMs + 60_000)
    return Math.max(told, this.#seenAt.length)
  }
}
