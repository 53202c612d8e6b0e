import type { IRangeRequest } from 'etcd3'
import type { Log } from '../../../platform/logging/log'
import type { ClusterAccess } from '../access/model'
import { ClusterFailure, type Connection, needsMending, type RangeOptions, type RangeResult } from '../model'
import { shapeOf } from '../txn'
import { answerReaders } from './answers'
import { careOf } from './care'
import { classify } from './classify'
import { followMembers } from './follow-members'
import { fullStoreGate } from './full-store'
import { Host } from './host'
import { Hosts } from './hosts'
import { leasesOver } from './leases'
import { limits } from './limits'
import { statusesOf } from './members'
import { inOrderOf } from './order'
import { type KeyWindow, pageWindows } from './page-windows'
import { readSnapshot } from './snapshot'
import { openWatchStream } from './watch-stream'
import { wireFor } from './wire'

export interface ConnectOptions extends ClusterAccess {
  /** Must contain at least one endpoint. */
  endpoints: readonly string[]
  /** The prefix of every key, including its final `/` or other separator. */
  namespace: string
  /** The terminal's id, which determines the order in which members are tried. */
  seed: string
  log: Log
}

const deadlines = limits.deadlineMs

/** Creates a connection. It connects on first use, and reconnects as needed until `close` is called. */
export function connect(options: ConnectOptions): Connection {
  if (options.endpoints.length === 0) throw new Error('A connection needs at least one endpoint')
  const { namespace, log } = options
  const wire = wireFor(namespace)
  const identity = clusterIdentity(log)
  let { credentials } = options
  let confirmedAt = 0
  const hosts = new Hosts(
    (endpoint, onUsable) => new Host({ ...options, credentials, endpoint, probe: canRead, onUsable }),
    identity.saw,
  )
  const use = (endpoints: readonly string[]) => hosts.use(inOrderOf(options.seed, endpoints))
  use(options.endpoints)
  let follow = followMembers(options.endpoints)
  const care = careOf(hosts, members => {
    const now = follow(members)
    if (now) use(now)
  })
  const gate = fullStoreGate(care)
  const looking = setInterval(() => care.members().catch(() => {}), limits.membersEveryMs).unref()

  /** A linearizable read of one key: a member without a quorum cannot answer it. */
  function canRead(host: Host): Promise<unknown> {
    const request = { key: wire.from('\0'), count_only: true }
    return host.calls.kv.range(request, { deadline: Date.now() + deadlines.probe })
  }

  const readers = answerReaders(namespace)
  async function range(request: IRangeRequest, deadlineMs: number): Promise<RangeResult> {
    return hosts.read((host, call) => host.calls.readRange(request, call, readers.range), deadlineMs)
  }

  return {
    get endpoints() {
      return hosts.all.map(host => host.endpoint)
    },
    namespace,
    get access() {
      return { endpoints: this.endpoints, namespace, credentials }
    },

    moveTo(access) {
      credentials = access.credentials
      follow = access.isInOrder ? () => undefined : followMembers(access.endpoints)
      if (access.isInOrder) hosts.use(access.endpoints)
      else hosts.use(inOrderOf(options.seed, access.endpoints), true)
    },

    async get(key, { revision, deadlineMs = deadlines.read } = {}) {
      const { kvs } = await range({ key: wire.key(key), ...rangeOptions({ revision }) }, deadlineMs)
      return kvs[0]
    },

    async getOld(key) {
      const request = { key: wire.key(key), serializable: true }
      // Does not require a leader.
      const send = (host: Host, call: object) => host.calls.kv.range(request, { ...call, interceptors: [] })
      return wire.range(await hosts.readOld(send, deadlines.read)).kvs[0]
    },

    range(from, to, { deadlineMs = deadlines.bulk, ...rest } = {}) {
      return range({ key: wire.from(from), range_end: wire.key(to), ...rangeOptions(rest) }, deadlineMs)
    },

    async *pages(prefix, { revision, pageSize = limits.pageSize, ...only } = {}) {
      const next = pageWindows(prefix, pageSize)
      let at = revision
      for (let window: KeyWindow | undefined = { from: prefix }; window; ) {
        const { from, to }: KeyWindow = window
        const page = await range(
          {
            key: wire.from(from),
            range_end: to === undefined ? wire.prefixEnd(prefix) : wire.key(to),
            ...rangeOptions({ revision: at, limit: pageSize, ...only }),
          },
          deadlines.bulk,
        )
        at ??= page.revision
        // An empty range still yields one page, which carries the revision.
        if (from === prefix || page.kvs.length > 0) yield { ...page, revision: at }
        window = next(page)
      }
    },

    async confirm({ deadlineMs = deadlines.write, atOnce = false } = {}) {
      const send = async (host: Host, call: object) => {
        try {
          return await host.calls.kv.txn(wire.nothing, call)
        } catch (error) {
          // A full cluster rejects even this write. The sales code reports a full cluster, so here a read is enough to
          // confirm the quorum.
          if (!needsMending(classify(error, 'write').failure)) throw error
          return host.calls.kv.range({ key: wire.from('\0'), count_only: true }, call)
        }
      }
      await (atOnce ? hosts.readAtOnce(send, deadlineMs) : hosts.read(send, deadlineMs))
    },

    get confirmedAt() {
      return confirmedAt
    },

    async txn(txn, { deadlineMs = deadlines.write, withFormer = false } = {}) {
      const request = wire.txn(txn, withFormer)
      const hasRoom = gate.before(txn)
      if (hasRoom) await hasRoom
      try {
        const answer = await hosts.write((host, call) => host.calls.kv.txn(request, call), deadlineMs)
        confirmedAt = performance.now()
        return { ...wire.txnResult(answer), ...(withFormer && { written: wire.written(txn, answer) }) }
      } catch (error) {
        gate.failed(error)
        if (error instanceof ClusterFailure && error.reason === 'malformed')
          log.error(
            { 'event.action': 'request-malformed', 'error.message': error.message, shape: shapeOf(txn) },
            'the cluster was sent a transaction that it cannot accept; this is a bug in the application',
          )
        throw error
      }
    },

    leases: leasesOver(hosts),

    openWatch: request => openWatchStream(hosts, wire, request),

    onClusterChanged: identity.onChanged,

    members: ({ deadlineMs } = {}) => statusesOf(hosts.all, deadlineMs),

    snapshot: () => readSnapshot(hosts.all),

    async compact(revision) {
      const request = { revision, physical: true }
      await hosts.write(
        (host, call) => host.longCall(({ kv }) => kv.compact(request, call)),
        deadlines.compact,
      )
    },

    care,

    close() {
      clearInterval(looking)
      hosts.close()
    },
  }
}

function rangeOptions({ revision, limit, keysOnly, countOnly, writtenAfter }: RangeOptions): IRangeRequest {
  return {
    ...(revision !== undefined && { revision }),
    ...(limit !== undefined && { limit }),
    ...(keysOnly && { keys_only: true }),
    ...(countOnly && { count_only: true }),
    ...(writtenAfter !== undefined && { min_mod_revision: writtenAfter + 1 }),
  }
}

/** Tracks the id of the responding cluster, and notifies listeners when it changes. */
function clusterIdentity(log: Log) {
  const listeners = new Set<(clusterId: string) => void>()
  let known: string | undefined
  return {
    /** Call this for every response. */
    saw(clusterId: string): void {
      const before = known
      known = clusterId
      if (before === undefined || before === clusterId) return
      log.warn(
        { 'event.action': 'etcd-cluster-changed', 'etcd.cluster_id': clusterId },
        'Another cluster answers',
      )
      for (const listener of [...listeners]) listener(clusterId)
    },
    onChanged(listener: (clusterId: string) => void): () => void {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
  }
}
