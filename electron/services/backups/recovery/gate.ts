import type { Connection } from '../../../cluster/etcd/model'

export interface Gate {
  /** Whether the cluster may lack what was confirmed. */
  isClosed(): boolean
  /** Resolves when the call may go on. @throws ClusterFailure */
  pass(call: 'read' | 'write'): Promise<void>
}

/** The same connection, but its reads and transactions go through the gate, so that no service sees half a venue. */
export function gated(connection: Connection, gate: Gate): Connection {
  /** The answer itself may be the first sign of a restore. */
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
      // A write usually follows from what such a transaction reads.
      if ([...success, ...failure].every(({ op }) => op === 'get'))
        return read(() => connection.txn(...asked), 'write')
      await gate.pass('write')
      return connection.txn(...asked)
    },
  }
  return Object.create(connection, Object.getOwnPropertyDescriptors(calls))
}
