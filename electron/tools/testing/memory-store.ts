import type {
  Compare,
  Connection,
  KeyValue,
  KeyValueChange,
  Op,
  OpResult,
  Txn,
  WatchRequest,
} from '../../cluster/etcd/model'

/**
 * Keys, transactions and watches in memory, so that the model test of orders can start a venue for each sequence. It keeps
 * no history and its leases never expire. Every other test uses etcd.
 */
export function memoryStore(initial: readonly KeyValue[] = []): Connection {
  const kvs = new Map(initial.map(kv => [kv.key, kv]))
  const watches = new Set<WatchRequest>()
  const log: KeyValueChange[] = []
  const clusterId = 'memory'
  let [revision, leases] = [Math.max(1, ...initial.map(kv => kv.modRevision)), 0]

  const between = (from: string, to: string) =>
    [...kvs.values()]
      .filter(({ key }) => key >= from && (key < to || to === '\0'))
      .sort((a, b) => (a.key < b.key ? -1 : 1))
  const under = (prefix: string) => between(prefix, `${prefix}\uffff`)
  const page = (all: KeyValue[], limit = all.length) => ({
    clusterId,
    revision,
    kvs: all.slice(0, limit),
    count: all.length,
    more: all.length > limit,
  })

  function holds(compare: Compare): boolean {
    const found = 'rangeEnd' in compare ? between(compare.key, compare.rangeEnd) : []
    return (found.length > 0 ? found : [kvs.get(compare.key)]).every(kv => {
      if (compare.target === 'value') return kv && (kv.value === compare.value) === (compare.is === '=')
      const own = kv?.[compare.target === 'version' ? 'version' : (`${compare.target}Revision` as const)] ?? 0
      const other = compare.revision
      return { '=': own === other, '!=': own !== other, '<': own < other, '>': own > other }[compare.is]
    })
  }

  /** Evaluates all comparisons, including nested ones, and returns a function that applies the operations. */
  function prepared({ compare, success, failure = [] }: Txn) {
    const succeeded = compare.every(holds)
    const ops = (succeeded ? success : failure).map(op =>
      op.op === 'txn' ? prepared(op.txn) : () => apply(op),
    )
    return (): OpResult & { op: 'txn' } => ({ op: 'txn', succeeded, results: ops.map(run => run()) })
  }

  function apply(op: Exclude<Op, { op: 'txn' }>): OpResult {
    const found = 'prefix' in op ? under(op.prefix) : [kvs.get(op.key) ?? []].flat()
    const next = revision + 1
    if (op.op === 'get' || op.op === 'get-prefix')
      return { op: 'get', ...page(found, 'limit' in op ? op.limit : undefined) }
    if (op.op !== 'put') {
      for (const { key } of found) if (kvs.delete(key)) log.push({ type: 'delete', key, revision: next })
      return { op: 'delete', count: found.length }
    }
    const { key, value } = op
    const { createRevision = next, version = 0, leaseId } = found[0] ?? {}
    const kv = {
      key,
      value,
      createRevision,
      modRevision: next,
      version: version + 1,
      leaseId: op.ignoreLease ? leaseId : op.leaseId,
    }
    kvs.set(key, kv)
    log.push({ type: 'put', key, kv, revision: next })
    return { op: 'put', count: 1 }
  }

  const send = ({ prefix, onResponse }: WatchRequest, changes: KeyValueChange[], created = false) =>
    onResponse({ clusterId, revision, created, changes: changes.filter(({ key }) => key.startsWith(prefix)) })

  const store: Partial<Connection> = {
    get: async key => kvs.get(key),
    range: async (from, to, options) => page(between(from, to), options?.limit),
    async *pages(prefix, options) {
      yield page(under(prefix).filter(kv => kv.modRevision > (options?.writtenAfter ?? 0)))
    },
    async txn(txn) {
      const logged = log.length
      const result = prepared(txn)()
      if (log.length > logged) revision++
      for (const watch of watches) send(watch, log.slice(logged))
      return { ...result, revision }
    },
    leases: {
      grant: async () => String(++leases),
      renew: async () => 60,
      revoke: async () => {},
      timeToLive: async () => 60,
    },
    openWatch(request) {
      queueMicrotask(() =>
        send(
          request,
          log.filter(change => change.revision >= request.startRevision),
          watches.add(request).size > 0,
        ),
      )
      return { endpoint: clusterId, close: () => void watches.delete(request) }
    },
    onClusterChanged: () => () => {},
    close() {},
  }
  return store as Connection
}
