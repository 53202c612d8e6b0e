import { ClusterFailure, type Txn } from '../../cluster/etcd/model'
import { systemClock } from '../../platform/clock'
import type { Unattended } from '../../services/selling/unattended'
import type { TestCluster } from './cluster'
import { quietLog } from './log'
import { startTerminal, type TestTerminal } from './terminal'
import { workerCluster } from './worker-cluster'

/** `delayed`: the transaction gets no response, and is executed when the test calls `arrive`. */
type RequestFault = 'not-taken' | 'answer-lost' | 'delayed'

export interface UnluckyTerminal extends AsyncDisposable {
  till: TestTerminal
  parts: Unattended & { unattended(): Promise<Unattended>; signal: AbortSignal }
  fail(text: string, fault: RequestFault, times?: number): void
  /** @returns whether each delayed transaction still succeeded */
  arrive(): Promise<boolean[]>
}

/** A stand-in for the unattended terminal. Its transactions fail if they contain a given string. */
export async function startUnluckyTerminal(namespace: string): Promise<UnluckyTerminal> {
  const cluster = await workerCluster()
  let plan: { text: string; fault: RequestFault; times: number } | undefined
  const delayed: Txn[] = []
  let aheadMs = 0
  const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + aheadMs }

  const connection: TestCluster['connection'] = (...wanted) => {
    const whole = cluster.connection(...wanted)
    return {
      ...whole,
      async txn(txn, ...more) {
        if (!plan?.times || !JSON.stringify(txn).includes(plan.text)) return whole.txn(txn, ...more)
        plan.times--
        if (plan.fault === 'not-taken') throw new ClusterFailure('unavailable', 'nobody took it')
        if (plan.fault === 'delayed') delayed.push(txn)
        else await whole.txn(txn, ...more)
        // Advance the clock past the retry window.
        aheadMs += 10_000
        throw new ClusterFailure('outcome-unknown', 'the answer is lost')
      },
    }
  }

  const till = await startTerminal({ connection }, { id: 'T09', namespace, clock })
  const stopping = new AbortController()
  const terminal: Unattended = { ...till, terminalId: till.id, clock, log: quietLog }
  return {
    till,
    parts: { ...terminal, unattended: async () => terminal, signal: stopping.signal },
    fail(text, fault, times = 1) {
      plan = { text, fault, times }
    },
    arrive: () => Promise.all(delayed.splice(0).map(async txn => (await till.connection.txn(txn)).succeeded)),
    async [Symbol.asyncDispose]() {
      stopping.abort()
      await till[Symbol.asyncDispose]()
    },
  }
}
