import type { ClusterNode, HistoryPoint } from '#shared/cluster/contract'
import { slotMs, withPoints } from '#shared/cluster/history'
import type { Clock } from '../../platform/clock'
import { type Confirmations, createConfirmations } from '../../terminal/confirmations'

/** The last hour of write latency, sales, leader changes and outages. It is kept in memory only. */
export class History {
  #clock: Pick<Clock, 'now' | 'monotonic'>
  #writes: Confirmations
  #points: HistoryPoint[] = []
  #leader: string | undefined
  #isOutage = false

  constructor(clock: Pick<Clock, 'now' | 'monotonic'>) {
    this.#clock = clock
    this.#writes = createConfirmations(clock)
  }

  /** Summarises the same writes that the points show. */
  get lately(): Confirmations['lately'] {
    return this.#writes.lately
  }

  /** The points from `slot` onwards, oldest first. */
  since(slot = Number.NEGATIVE_INFINITY): HistoryPoint[] {
    return structuredClone(this.#points.filter(point => point.slot >= slot))
  }

  noteWrite(ms: number): void {
    this.#writes.add(ms)
    const point = this.#current()
    point.writeMs = Math.max(point.writeMs ?? 0, ms)
  }

  noteSales(count: number): void {
    this.#current().sales += count
  }

  noteNodes(nodes: readonly ClusterNode[], isOutage: boolean): void {
    const point = this.#current()
    this.#isOutage = isOutage
    point.isOutage ||= isOutage
    for (const { name, roundTripMs, fsyncMs } of nodes) point.nodes[name] = { roundTripMs, fsyncMs }
    const leader = nodes.find(({ role }) => role === 'leader')
    // Compare endpoints, because a node's name can change.
    if (leader && this.#leader && leader.endpoint !== this.#leader) point.newLeader = leader.name
    this.#leader = leader?.endpoint ?? this.#leader
  }

  #current(): HistoryPoint {
    const now = this.#clock.monotonic()
    const slot = Math.floor(now / slotMs)
    const last = this.#points.at(-1)
    if (last?.slot === slot) return last
    const at = new Date(this.#clock.now() - (now % slotMs)).toISOString()
    const point = { slot, at, sales: 0, isOutage: this.#isOutage, nodes: {} }
    this.#points = withPoints(this.#points, [point])
    return point
  }
}
