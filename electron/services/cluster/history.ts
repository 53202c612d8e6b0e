import type { ClusterNode, NodePoint } from '#shared/cluster/contract'

const pointEveryMs = 10_000
const pointsKept = 360

/** The last hour of measurements for each current node, by name. */
export class History {
  #points = new Map<string, NodePoint[]>()
  #nextAt = Number.NEGATIVE_INFINITY

  /** @param now milliseconds on a monotonic clock */
  note(nodes: readonly ClusterNode[], at: string, now: number): void {
    if (now < this.#nextAt) return
    this.#nextAt = now + pointEveryMs
    this.#points = new Map(
      nodes.map(({ name, roundTripMs, fsyncMs, commitMs }) => {
        const before = this.#points.get(name) ?? []
        return [name, [...before.slice(1 - pointsKept), { at, roundTripMs, fsyncMs, commitMs }]]
      }),
    )
  }

  get nodes(): { name: string; points: NodePoint[] }[] {
    return [...this.#points].map(([name, points]) => ({ name, points }))
  }
}
