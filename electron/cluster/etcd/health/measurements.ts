import type { MemberDetails } from '../model'

/** Cumulative counts keyed by upper bound (in seconds), as Prometheus stores them. */
export type Histogram = ReadonlyMap<number, number>

/** A member's metrics, accumulated since it started. */
export interface Measurements {
  /** In seconds since the epoch. All counters are reset to zero when the member restarts. */
  startedAt: number
  /** The same details as in a status. Not every user is allowed to request the status itself. */
  details: Omit<MemberDetails, 'alarms'>
  quotaBytes: number
  leaderChanges: number
  /** How often the member has transferred leadership on request. */
  handOvers: number
  proposalsFailed: number
  /** How long the disk took to sync a write, and to commit a batch of writes to the database. */
  fsync: Histogram
  commit: Histogram
  /** The round-trip time to the other members. */
  peerRoundTrip: Histogram
}

const histograms = {
  fsync: 'etcd_disk_wal_fsync_duration_seconds_bucket',
  commit: 'etcd_disk_backend_commit_duration_seconds_bucket',
  peerRoundTrip: 'etcd_network_peer_round_trip_time_seconds_bucket',
}

const figures = {
  startedAt: 'process_start_time_seconds',
  leads: 'etcd_server_is_leader',
  learns: 'etcd_server_is_learner',
  raftIndex: 'etcd_server_proposals_committed_total',
  appliedIndex: 'etcd_server_proposals_applied_total',
  dbSizeBytes: 'etcd_mvcc_db_total_size_in_bytes',
  dbInUseBytes: 'etcd_mvcc_db_total_size_in_use_in_bytes',
  quotaBytes: 'etcd_server_quota_backend_bytes',
  leaderChanges: 'etcd_server_leader_changes_seen_total',
  proposalsFailed: 'etcd_server_proposals_failed_total',
}

const handOver = /grpc_code="OK",grpc_method="MoveLeader"/

const sample = /^(\w+)(?:\{(.*)\})? (\S+)/

/**
 * Extracts the two dozen values that we need from a member's `/metrics`, which is about 1,600 lines long. The names come
 * from etcd 3.5 `server/etcdserver/metrics.go`, `server/storage/{wal,backend}/metrics.go` and
 * `server/etcdserver/api/rafthttp/metrics.go`.
 */
export function readMeasurements(text: string): Measurements {
  const found = new Map<string, number>()
  const buckets = new Map<string, Map<number, number>>(
    Object.values(histograms).map(name => [name, new Map()]),
  )
  const wanted = new Set(Object.values(figures))
  let version = ''
  let handOvers = 0
  for (const line of text.split('\n')) {
    const [, name = '', labels = '', value = ''] = sample.exec(line) ?? []
    if (wanted.has(name)) found.set(name, Number(value))
    if (name === 'etcd_server_version') version = /"(.+)"/.exec(labels)?.[1] ?? ''
    if (name === 'grpc_server_handled_total' && handOver.test(labels)) handOvers = Number(value)
    const counts = buckets.get(name)
    if (!counts) continue
    const bound = /\ble="([^"]+)"/.exec(labels)?.[1]
    const upTo = bound === '+Inf' ? Number.POSITIVE_INFINITY : Number(bound)
    // etcd has one histogram per peer; add them up.
    counts.set(upTo, (counts.get(upTo) ?? 0) + Number(value))
  }
  const figure = (key: keyof typeof figures) => found.get(figures[key]) ?? 0
  const histogram = (key: keyof typeof histograms) => buckets.get(histograms[key]) ?? new Map()
  return {
    startedAt: figure('startedAt'),
    details: {
      version,
      leader: figure('leads') === 1,
      learner: figure('learns') === 1,
      raftIndex: figure('raftIndex'),
      appliedIndex: figure('appliedIndex'),
      dbSizeBytes: figure('dbSizeBytes'),
      dbInUseBytes: figure('dbInUseBytes'),
    },
    quotaBytes: figure('quotaBytes'),
    leaderChanges: figure('leaderChanges'),
    handOvers,
    proposalsFailed: figure('proposalsFailed'),
    fsync: histogram('fsync'),
    commit: histogram('commit'),
    peerRoundTrip: histogram('peerRoundTrip'),
  }
}

/**
 * The `share` quantile of the durations counted between two readings, in milliseconds; undefined if none were counted.
 * Interpolates linearly within a bucket, like Prometheus' `histogram_quantile`.
 */
export function quantileMs(
  before: Histogram | undefined,
  after: Histogram,
  share: number,
): number | undefined {
  const counts = [...after]
    .map(([bound, count]) => ({ bound, count: count - (before?.get(bound) ?? 0) }))
    .sort((a, b) => a.bound - b.bound)
  const all = counts.at(-1)?.count ?? 0
  if (all <= 0) return undefined
  const rank = share * all
  let low = { bound: 0, count: 0 }
  for (const high of counts) {
    if (high.count >= rank) {
      // The last bucket has no upper bound, so return its lower bound.
      if (high.bound === Number.POSITIVE_INFINITY) return low.bound * 1_000
      const within = (rank - low.count) / (high.count - low.count || 1)
      return (low.bound + (high.bound - low.bound) * within) * 1_000
    }
    low = high
  }
  return undefined
}
