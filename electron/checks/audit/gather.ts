import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { mirror } from '../../cluster/etcd/watch'
import type { Decoded } from '../../data/keyspace'
import type { Log } from '../../platform/logging/log'

/** A till responds as soon as its watch delivers the query, so a till that takes longer than this is lagging. */
const answerWithinMs = 3_000

/** Collects the answers to a query, keyed by terminal. Resolves when all `awaited` tills have responded, or on timeout. */
export function gather<Answer extends { terminalId: string }>(
  { connection, log }: { connection: Connection; log: Log },
  kind: { prefix(questionId: string): string; decode(text: string): Decoded<Answer> },
  questionId: string,
  awaited: readonly string[],
): Promise<Map<string, Answer>> {
  const found = new Map<string, Answer>()
  return new Promise(resolve => {
    const end = () => {
      clearTimeout(limit)
      answers.close()
      resolve(found)
    }
    const limit = setTimeout(end, answerWithinMs)
    const take = (kvs: readonly KeyValue[]) => {
      for (const { value } of kvs) {
        const decoded = kind.decode(value)
        if (decoded.ok) found.set(decoded.value.terminalId, decoded.value)
      }
      if (awaited.every(terminalId => found.has(terminalId))) end()
    }
    const answers = mirror({
      connection,
      log,
      prefix: kind.prefix(questionId),
      onSnapshot: () => ({ take, done: () => {} }),
      onChanges: (_, changes) => take(changes.flatMap(change => (change.type === 'put' ? change.kv : []))),
      onState: () => {},
    })
  })
}
