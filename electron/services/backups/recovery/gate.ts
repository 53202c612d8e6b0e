import type { Connection } from '../../../cluster/etcd/model'

export interface Gate {
  /** Whether the cluster may be missing committed changes. */
  isClosed(): boolean
  /** Resolves when the call can proceed. @throws ClusterFailure */
  pass(call: 'read' | 'write'): Promise<void>
}

/** Wraps a connection so that its reads and transactions pass through the gate, and no service sees partly recovered data. */
export function gated(connection: Connection, gate: Gate): Connection {
  /** The response itself may be the first sign of a restore. */
  async function read<T>(ask: () => Promise<T>, call: 'read' | 'write' = 'read'): Promise<T> {
    for (;;) {
      await gate.pass(call)
      const answer = await ask()
      if (!gate.isClosed()) return answer
    }
  }
  const calls: Pick<Connection, 'get' | 'range' | 'pages' | 'txn'> = {
    get: (...asked) => read(() => connection.get(...asked)),
    range: (...asked) => read(() => connection.range(...asked)),
    async *pages(...asked) {
      await gate.pass('read')
      yield* connection.pages(...asked)
    },
    async txn(...asked) {
      const [{ success, failure = [] }] = asked
      // A read-only transaction usually leads to a write.
      if ([...success, ...failure].every(({ op }) => op === 'get'))
        return read(() => connection.txn(...asked), 'write')
      await gate.pass('write')
      return connection.txn(...asked)
    },
  }
  return Object.create(connection, Object.getOwnPropertyDescriptors(calls))
}
