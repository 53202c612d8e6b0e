/** All of the connection's timeouts and limits, in one place. */
export const limits = {
  /**
   * The timeout for a single request. A write in flight when the leader dies never gets a response, so sales pause for
   * this long. Electing a new leader takes about 1.2 s.
   */
  deadlineMs: {
    read: 1_500,
    write: 1_500,
    /** The timeout for a page of a snapshot, which takes etcd longer to read than a single key. */
    bulk: 5_000,
    /** Includes the time to physically delete the compacted revisions, for which etcd scans every key. */
    compact: 10 * 60_000,
    probe: 1_000,
    status: 1_000,
    metrics: 2_000,
    /** A member responds only when defragmentation has finished, which takes a few seconds per gigabyte. */
    defragment: 10 * 60_000,
  },

  /**
   * How long a call keeps looking for a member that accepts it. A read is retried after a lost response, but a write is
   * retried only if the member definitely did not accept it. These values limit only the search: whatever they are, a
   * write is applied at most once.
   */
  patienceMs: { read: 4_000, write: 1_500 },
  /** The pause after all members have rejected a call, as they do during a leader election. */
  pauseBetweenRoundsMs: 75,

  /** A host that times out or drops its connection gets no calls until a probe succeeds. */
  probeEveryMs: 500,

  /** etcd responds with GOAWAY to pings less than 5 s apart, but a longer interval would detect a frozen peer too late. */
  keepaliveTimeMs: 6_000,
  keepaliveTimeoutMs: 2_000,
  /** By default, grpc-js waits up to 2 minutes before reconnecting to a restarted member. */
  reconnectBackoffMs: { initial: 200, max: 1_000 },
  /**
   * Idle connections are dropped after this long, because a firewall might time them out, and etcd does not allow pings
   * between calls.
   */
  idleConnectionMs: 60_000,
  /** With the default of 4 MiB, a watch that is catching up on a large import fails permanently. */
  maxReceiveBytes: 64 * 1024 * 1024,
  /** The flow-control window for received data. With the default of 64 KiB a page of orders takes a fifth longer. */
  receiveWindowBytes: 1024 * 1024,

  /** How often the member list is checked, and how much time calls to a removed member are given to finish. */
  membersEveryMs: 10_000,
  retiredAfterMs: 5_000,

  /** A watch that is not acknowledged within this time is reopened on another member. */
  watchCreatedMs: 3_000,
  /** If a watch is silent for 3 s, its member is probed. This is rare, because a till's heartbeat is more frequent. */
  quietWatch: { lookEveryMs: 500, probeAfterLooks: 6 },
  pageSize: 5_000,
} as const
