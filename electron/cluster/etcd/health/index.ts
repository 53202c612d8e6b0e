import type { Connection } from '../model'
import type { MonitoredNode } from './node'
import { type Naming, NodeBook } from './nodes'
import { type Quorum, watchQuorum } from './quorum'

export type { MonitoredNode, Quorum }

/** The cluster's health as this terminal sees it, kept current while the terminal runs. */
export interface HealthWatch {
  readonly quorum: Quorum
  readonly nodes: readonly MonitoredNode[]
  /** Whether this terminal's user may run maintenance and take backups. True until a node denies permission. */
  readonly mayMaintain: boolean
  /** @returns a function that removes the listener */
  onChange(listener: () => void): () => void
  /** Reports how long each test write took, including its failed attempts. */
  onWrite(listener: (ms: number) => void): void
  /** Polls the nodes every second until the returned function is called. Used while a health page is open. */
  lookClosely(): () => void
  /** Measures the nodes immediately. Call this after they have changed. */
  refresh(): Promise<void>
  close(): void
}

const looksEveryMs = { seldom: 5_000, closely: 1_000 }
/** The minimum time between polls, no matter how often pages open and close. */
const looksApartMs = 500
/** How often to read the member list and the members' metrics (160 KB each). */
const moreEveryMs = { seldom: 30_000, closely: 10_000 }

export function watchHealth({ connection, ...naming }: Naming & { connection: Connection }): HealthWatch {
  const book = new NodeBook(connection, naming)
  const listeners = new Set<() => void>()
  const writeListeners: ((ms: number) => void)[] = []
  let quorum: Quorum = 'there'
  let nodes: readonly MonitoredNode[] = []
  let closeLooks = 0
  let closed = false
  let asking = false
  let askedAt = Number.NEGATIVE_INFINITY
  let moreAskedAt = Number.NEGATIVE_INFINITY
  let timer: NodeJS.Timeout | undefined

  const tell = () => {
    if (closed) return
    nodes = book.all
    for (const listener of [...listeners]) listener()
  }
  const pace = () => (closeLooks > 0 ? 'closely' : 'seldom')
  const ask = async () => {
    await book.askStatus()
    tell()
    if (performance.now() - moreAskedAt < moreEveryMs[pace()] && !book.isOutdated) return
    moreAskedAt = performance.now()
    await book.askMore()
    tell()
  }
  /** Run one round at a time, so that a slow node is not polled again before it has responded. */
  const lookIn = (ms: number) => {
    if (asking || closed) return
    clearTimeout(timer)
    const earliest = askedAt + looksApartMs - performance.now()
    timer = setTimeout(look, Math.max(ms, earliest)).unref()
  }
  const look = async () => {
    asking = true
    askedAt = performance.now()
    await ask()
    asking = false
    lookIn(looksEveryMs[pace()])
  }
  const pulse = watchQuorum(
    connection,
    next => {
      quorum = next
      tell()
      lookIn(0)
    },
    ms => {
      for (const listener of writeListeners) listener(ms)
    },
  )
  lookIn(0)

  return {
    get quorum() {
      return quorum
    },
    get nodes() {
      return nodes
    },
    get mayMaintain() {
      return nodes.every(({ status }) => !status?.answers || status.mayMaintain)
    },
    onChange(listener) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    onWrite: listener => void writeListeners.push(listener),
    lookClosely() {
      closeLooks += 1
      lookIn(0)
      let looking = true
      return () => {
        if (looking) closeLooks -= 1
        looking = false
      }
    },
    refresh() {
      moreAskedAt = Number.NEGATIVE_INFINITY
      return ask()
    },
    close() {
      closed = true
      clearTimeout(timer)
      pulse.close()
    },
  }
}
