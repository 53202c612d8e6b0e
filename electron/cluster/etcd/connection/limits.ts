/** Every threshold of the connection, in one place. */
export const limits = {
  /**
   * How long one message waits for its answer. A write in flight when the leader dies is never answered, so selling
   * pauses for this long. Electing a new leader takes about 1.2 s.
   */
  deadlineMs: {
    read: 1_500,
    write: 1_500,
    /** A page of a snapshot: more work for etcd than one key. */
    bulk: 5_000,
    /** Includes the physical deletion of the compacted revisions, which goes through every key. */
    compact: 10 * 60_000,
    probe: 1_000,
    status: 1_000,
    metrics: 2_000,
    /** A member that gives space back to its disk answers when it is done: some seconds for each gigabyte. */
    defragment: 10 * 60_000,
  },

  /**
   * How long a call keeps looking for a member that accepts it. A read is retried after a lost answer; a write only if
   * the member certainly did not accept it. So these limit the search, and a write still applies at most once.
   */
  patienceMs: { read: 4_000, write: 1_500 },
  /** The pause after all members refused, as they do during a leader election. */
  pauseBetweenRoundsMs: 75,

  /** A host that let a deadline pass or dropped its connection gets no call until a probe of ours came back. */
  probeEveryMs: 500,

  /** etcd answers pings more frequent than 5 s with GOAWAY; slower ones notice a frozen peer too late. */
  keepaliveTimeMs: 6_000,
  keepaliveTimeoutMs: 2_000,
  /** grpc-js waits up to 2 minutes by default before it tries a restarted member again. */
  reconnectBackoffMs: { initial: 200, max: 1_000 },
  /**
   * A connection that nobody used for so long is given up, because a firewall on the way may have forgotten it, and
   * etcd allows no pings between calls.
   */
  idleConnectionMs: 60_000,
  /** The default of 4 MiB ends a watch that catches up on a large import, for ever. */
  maxReceiveBytes: 64 * 1024 * 1024,
  /** The flow-control window for received data. With the default of 64 KiB a page of orders takes a fifth longer. */
  receiveWindowBytes: 1024 * 1024,

  /** How often the member list is checked, and how long a removed member may still finish its calls. */
  membersEveryMs: 10_000,
  retiredAfterMs: 5_000,

  /** A watch that was not acknowledged by then is opened elsewhere. */
  watchCreatedMs: 3_000,
  /** The member of a watch without news is probed after 3 s. A till's heartbeat comes sooner, so that is rare. */
  quietWatch: { lookEveryMs: 500, probeAfterLooks: 6 },
  pageSize: 5_000,
} as const
