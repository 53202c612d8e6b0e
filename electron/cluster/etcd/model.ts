import type { Message } from '#shared/base/message'
import { MessageError } from '#shared/languages/coded'
import type { ClusterAccess } from './access/model'

/**
 * etcd's types as the rest of the application uses them. Revisions and versions are numbers (etcd counts from 1 and stays
 * far below 2^53 here), keys and values are strings, and lease ids are opaque strings. Keys never include the namespace,
 * which the connection adds and strips.
 */
export interface KeyValue {
  key: string
  value: string
  createRevision: number
  modRevision: number
  version: number
  /** The lease that the key is attached to, or undefined if the key does not expire. */
  leaseId: string | undefined
}

/** A condition for running a transaction's `success` list. All comparisons see the state before the transaction. */
export type Compare =
  | { key: string; target: 'create' | 'mod' | 'version'; is: '=' | '!=' | '<' | '>'; revision: number }
  | { key: string; target: 'value'; is: '=' | '!='; value: string }
  /** Every key from `key` (inclusive) to `rangeEnd` (exclusive). */
  | { key: string; rangeEnd: string; target: 'create' | 'mod'; is: '=' | '<' | '>'; revision: number }

/** One operation in a transaction. Each key can be written only once per transaction, including its nested transactions. */
export type Op =
  | { op: 'put'; key: string; value: string; leaseId?: string | undefined; ignoreLease?: boolean }
  | { op: 'delete'; key: string }
  | { op: 'delete-prefix'; prefix: string }
  | { op: 'get'; key: string }
  | { op: 'get-prefix'; prefix: string; limit?: number; countOnly?: boolean }
  | { op: 'txn'; txn: Txn }

export interface Txn {
  compare: readonly Compare[]
  success: readonly Op[]
  failure?: readonly Op[]
}

/** The result of one `Op`. Results are in the same order as the operations that ran. */
export type OpResult =
  | { op: 'put' | 'delete'; count: number }
  | { op: 'get'; kvs: KeyValue[]; count: number }
  | { op: 'txn'; succeeded: boolean; results: OpResult[] }

export interface TxnResult {
  succeeded: boolean
  /** The store's revision after the transaction. */
  revision: number
  results: OpResult[]
  /** The keys that the transaction wrote, if it was sent with `withFormer`. */
  written?: KeyWrite[]
}

/** A key's state before and after a transaction. Either state is undefined if the key did not exist at that point. */
export interface KeyWrite {
  key: string
  former: Pick<KeyValue, 'value' | 'leaseId'> | undefined
  now: Pick<KeyValue, 'value' | 'leaseId'> | undefined
}

export interface RangeResult {
  /** Changes when the cluster is recreated, which invalidates all previously seen revisions. */
  clusterId: string
  revision: number
  kvs: KeyValue[]
  /** The number of keys in the range, including those beyond `limit`. */
  count: number
  more: boolean
}

/** A change to one key. Changes arrive in revision order. A delete carries only the key and the revision that deleted it. */
export type KeyValueChange =
  | { type: 'put'; key: string; kv: KeyValue; revision: number; former?: KeyValue }
  | { type: 'delete'; key: string; revision: number; former?: KeyValue }

/**
 * Why a call failed:
 * - `refused`: etcd rejected the request; nothing changed, and a retry would fail the same way;
 * - `unavailable`: the request was definitely not applied, because no reachable member accepted it; it is safe to retry;
 * - `outcome-unknown`: the request may have been applied, or may yet be. This only happens to writes.
 */
export type FailureKind = 'refused' | 'unavailable' | 'outcome-unknown'

export class ClusterFailure extends MessageError {
  override readonly name = 'ClusterFailure'
  constructor(
    readonly kind: FailureKind,
    message: Message,
    /**
     * The cause, if callers need to act on it. The first write that fails with `no-space` is `outcome-unknown`, because
     * etcd applies the write that exceeds its quota and still returns the error. However, etcd did respond, so the write
     * is no longer in flight and a read reveals its outcome.
     */
    readonly reason?:
      | 'lease-not-found'
      | 'compacted'
      | 'no-space'
      | 'corrupt'
      /** The request is invalid regardless of the cluster's contents, which means a bug in our code. */
      | 'malformed'
      | 'permission-denied'
      /** The request was not sent, because the venue's format version is too high for this release or too low for the value. */
      | 'house-newer'
      | 'house-older'
      /**
       * The request was not sent, because changes are being recovered after a restore, or because an unrecoverable change
       * has locked a key.
       */
      | 'recovering'
      | 'locked'
      | 'closed',
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}

export const isFull = (error: unknown): error is ClusterFailure =>
  error instanceof ClusterFailure && error.reason === 'no-space'

/** Whether the cluster is full or corrupt, and so rejects all writes until it is repaired manually. */
export function needsMending(error: unknown): error is ClusterFailure {
  return error instanceof ClusterFailure && (error.reason === 'no-space' || error.reason === 'corrupt')
}

export interface RangeOptions {
  /** The revision to read at. Defaults to the latest. */
  revision?: number | undefined
  limit?: number | undefined
  keysOnly?: boolean
  countOnly?: boolean
  /** Returns only keys last written after this revision. etcd still reads the others, and `count` includes them. */
  writtenAfter?: number | undefined
}

/** Overrides the connection's default timeout for one call. */
export interface CallOptions {
  deadlineMs?: number | undefined
}

/** A member's state, as the member reports it. */
export interface MemberDetails {
  version: string
  leader: boolean
  /** A learner replicates the data, but does not vote until it is promoted. */
  learner: boolean
  raftIndex: number
  appliedIndex: number
  /** The database's size on disk, and the part of it that holds data. */
  dbSizeBytes: number
  dbInUseBytes: number
  /** This member's alarms, such as `CORRUPT`, and any member's `NOSPACE`. Any alarm blocks all writes until it is disarmed. */
  alarms: string[]
}

/** A member's status, or a `problem` if it did not respond. */
export type MemberStatus = { endpoint: string } & (
  | ({
      answers: true
      roundTripMs: number
      /** In hexadecimal, as shown by etcd's own tools. */
      memberId?: string
      raftTerm?: number
      /**
       * In a cluster with users, this is true only for `root`. Before etcd 3.5.32 and 3.6.12, the details are also
       * restricted to `root`.
       */
      mayMaintain: boolean
      /** Set if this till signs in with a password, or has had a request denied. */
      hasUsers?: true
    } & Partial<MemberDetails>)
  | { answers: false; problem: string }
)

/** An entry in the cluster's member list. The member need not be running. */
export interface EtcdMember {
  memberId: string
  /** Empty until the member has started for the first time. */
  name: string
  peerUrls: string[]
  clientUrls: string[]
  learner: boolean
}

/** Cluster maintenance operations, none of which is needed for a sale. All ids are hexadecimal. */
export interface ClusterCare {
  /** Any member can answer, even without a quorum. If `agreed` is set, a quorum is required and the list is never stale. */
  members(options?: { agreed?: boolean }): Promise<EtcdMember[]>
  /** The member's metrics in Prometheus text format. Rejects if the metrics cannot be fetched. */
  metrics(endpoint: string): Promise<string>
  /** Releases the disk space used by deleted data. The member is unresponsive until this finishes. */
  defragment(endpoint: string): Promise<void>
  /** Each alarm with the id of the member that raised it; `0` means all members. Needs a quorum. */
  alarms(): Promise<{ memberId: string; alarm: string }[]>
  /** Clears the alarms that may no longer apply: space alarms, and alarms raised by removed members. */
  disarm(): Promise<void>
  /** Transfers leadership to another member. */
  moveLeader(toMemberId: string): Promise<void>
  /** @returns the new member's id. The member cannot vote until it is promoted. */
  addLearner(peerUrl: string): Promise<string>
  /** Refused until the learner has caught up. */
  promote(memberId: string): Promise<void>
  remove(memberId: string): Promise<void>
}

/** The only interface to the cluster. Every error that it rejects with is a `ClusterFailure`. */
export interface Connection {
  /** The endpoints in use. If the connection was given every member's endpoint, this list follows membership changes. */
  readonly endpoints: readonly string[]
  readonly namespace: string
  /** The current access settings, for code that opens its own connection. */
  readonly access: ClusterAccess & { namespace: string }
  /**
   * Switches to new endpoints or credentials for the same cluster. Calls and watches continue, and calls in flight get a
   * few seconds to finish.
   * @param access.isInOrder use exactly these endpoints, in this order, and keep any open connections to them
   */
  moveTo(access: Pick<ClusterAccess, 'endpoints' | 'credentials'> & { isInOrder?: boolean }): void

  get(key: string, options?: CallOptions & { revision?: number | undefined }): Promise<KeyValue | undefined>
  /** A possibly stale read from any member, for features that must work without a quorum. */
  getOld(key: string): Promise<KeyValue | undefined>
  /** A linearizable read of the keys from `from` (inclusive) to `to` (exclusive), with bounded retries. */
  range(from: string, to: string, options?: RangeOptions & CallOptions): Promise<RangeResult>
  /** Every key that starts with `prefix`, page by page, all at one revision. */
  pages(
    prefix: string,
    options?: Pick<RangeOptions, 'revision' | 'keysOnly' | 'writtenAfter'> & { pageSize?: number },
  ): AsyncIterable<RangeResult>
  /**
   * Commits a no-op to the disks of a quorum, with bounded retries.
   * @param options.atOnce try all members in parallel, which avoids waiting for a timeout on each unresponsive member
   */
  confirm(options?: CallOptions & { atOnce?: boolean }): Promise<void>
  /** The `performance.now()` time at which a quorum last confirmed a transaction, or 0 if it never has. */
  readonly confirmedAt: number
  /** The transaction is sent exactly once, to one member. */
  txn(txn: Txn, options?: CallOptions & { withFormer?: boolean }): Promise<TxnResult>

  leases: {
    /** @returns the new lease's id. */
    grant(ttlSeconds: number, options?: CallOptions): Promise<string>
    /** Resets the lease to its full TTL, or fails with `lease-not-found` if it has expired. @returns the seconds remaining */
    renew(leaseId: string, options?: CallOptions): Promise<number>
    revoke(leaseId: string, options?: CallOptions): Promise<void>
    /** @returns the seconds remaining, or -1 if the lease has expired. */
    timeToLive(leaseId: string, options?: CallOptions): Promise<number>
  }

  /** Opens a raw watch on the keys under `prefix`, starting at `startRevision`. Only `cluster/watch` uses this. */
  openWatch(request: WatchRequest): WatchStream
  /**
   * Calls `listener` when a response comes from a different cluster than the previous response did.
   * @returns a function that removes the listener.
   */
  onClusterChanged(listener: (clusterId: string) => void): () => void

  /** Queries all endpoints in parallel. An endpoint that does not respond within `deadlineMs` gets a `problem`. */
  members(options?: CallOptions): Promise<MemberStatus[]>
  /**
   * Streams one member's entire store, including all namespaces, in the format of `etcdctl snapshot save`. It uses a
   * follower if possible, because followers are less busy.
   */
  snapshot(): AsyncIterable<SnapshotPart>
  compact(revision: number): Promise<void>
  readonly care: ClusterCare
  close(): void
}

export interface SnapshotPart {
  bytes: Uint8Array
  /** The number of bytes remaining after this part. */
  remainingBytes: number
}

export interface WatchRequest {
  prefix: string
  startRevision: number
  /** Whether each change includes the key's `former` state. */
  withFormer?: boolean | undefined
  /** The endpoint whose watch just failed. A different endpoint is used if one is available. */
  avoid?: string | undefined
  /** Revisions are delivered complete and in order. */
  onResponse(response: WatchResponse): void
  /** Called once when the watch ends for any reason other than `close`. No responses follow. */
  onEnd(failure: ClusterFailure): void
}

export interface WatchResponse {
  clusterId: string
  /** The member's revision when it sent the response. This member may lag behind the member that was used before. */
  revision: number
  /** True for the first response, which confirms that the watch is established. */
  created: boolean
  changes: KeyValueChange[]
}

export interface WatchStream {
  readonly endpoint: string
  close(): void
}
