import type { MonitoredNode } from './node'
import { countsOverMs } from './pace'

/**
 * Counts the ordered changes of the leader. Only the old leader counts one, so this remembers it while that node is silent,
 * and after its restart.
 */
export class HandOvers {
  #counted = new Map<string, number>()
  #seenAt: number[] = []

  /** @param now milliseconds on a clock that never jumps */
  among(nodes: readonly Pick<MonitoredNode, 'name' | 'pace'>[], now: number): number {
    let told = 0
    for (const { name, pace } of nodes) {
      if (!pace) continue
      for (let n = this.#counted.get(name) ?? 0; n < pace.handOvers; n++) this.#seenAt.push(now)
      this.#counted.set(name, pace.handOvers)
      told += pace.handOvers
    }
    // The other nodes forget the change at one of their next readings.
    this.#seenAt = this.#seenAt.filter(at => now - at < countsOverMs + 60_000)
    return Math.max(told, this.#seenAt.length)
  }
}
