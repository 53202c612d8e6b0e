import type { MemberStatus } from '../../etcd/model'
import { silenceMs } from '../network/link'

const earlierMs = 2_000

/** How far a running node has come, from the statuses that it gave. */
export class Progress {
  term = 0
  /** etcd reports an index before it writes it. So an index is surely on the disk only once a later one was reported. */
  onDisk = 0
  #leads = false
  #readings: { index: number; at: number }[] = []

  note(status: MemberStatus | undefined): void {
    if (!status?.answers || status.raftIndex === undefined) return
    const at = performance.now()
    if (status.raftIndex > this.index) this.onDisk = this.index
    this.#readings = [
      ...this.#readings.filter(one => at - one.at < earlierMs),
      { index: status.raftIndex, at },
    ]
    this.term = status.raftTerm ?? 0
    this.#leads = status.leader ?? false
  }

  get index(): number {
    return this.#readings.at(-1)?.index ?? 0
  }

  get earlierIndex(): number {
    return this.#readings[0]?.index ?? 0
  }

  /** One late answer of a busy computer changes nothing. */
  get answers(): boolean {
    return this.#readings.some(({ at }) => performance.now() - at < silenceMs)
  }

  get leads(): boolean {
    return this.answers && this.#leads
  }
}
