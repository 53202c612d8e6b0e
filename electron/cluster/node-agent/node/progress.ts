import type { MemberStatus } from '../../etcd/model'
import { silenceMs } from '../network/link'

const earlierMs = 2_000

/** Tracks a running node's progress from the statuses that it reports. */
export class Progress {
  term = 0
  /** etcd reports an index before writing it, so an index is known to be on disk only once a later index has been reported. */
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

  /** A single late response from a busy computer is ignored. */
  get answers(): boolean {
    return this.#readings.some(({ at }) => performance.now() - at < silenceMs)
  }

  get leads(): boolean {
    return this.answers && this.#leads
  }
}
