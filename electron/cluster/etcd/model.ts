import type { Message } from '#shared/base/message'
import { MessageError } from '#shared/languages/coded'
import type { ClusterAccess } from './access/model'

/**
 * etcd's types as the rest of the application uses them: revisions and versions are numbers (etcd counts from 1 and
 * stays far below 2^53 here), keys and values are text, lease ids are opaque text. Keys never include the namespace,
 * which the connection adds and strips.
 */
export interface KeyValue {
  key: string
  value: string
  createRevision: number
  modRevision: number
  version: number
  /** The lease the key hangs on, or undefined when it lives until it is deleted. */
  leaseId: string | undefined
}

/** What must hold for a transaction's `success` list to run. All compares see the state before the transaction. */
export type Compare =
  | { key: string; target: 'create' | 'mod' | 'version'; is: '=' | '!=' | '<' | '>'; revision: number }
  | { key: string; target: 'value'; is: '=' | '!='; value: string }
  /** Every key from `key` up to, not including, `rangeEnd`. */
  | { key: string; rangeEnd: string; target: 'create' | 'mod'; is: '=' | '<' | '>'; revision: number }

/** One step of a transaction. A key may be written once in a transaction, nested ones counted. */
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

/** The answer to one `Op`, in the order of the list that ran. */
export type OpResult =
  | { op: 'put' | 'delete'; count: number }
  | { op: 'get'; kvs: KeyValue[]; count: number }
  | { op: 'txn'; succeeded: boolean; results: OpResult[] }

export interface TxnResult {
  succeeded: boolean
  /** The store's revision after the transaction. */
  revision: number
  results: OpResult[]
  /** What the transaction wrote, if the call asked `withFormer`. */
  written?: KeyWrite[]
}

/** A key before and after a transaction. A side is undefined where the key did not exist. */
export interface KeyWrite {
  key: string
  former: Pick<KeyValue, 'value' | 'leaseId'> | undefined
  now: Pick<KeyValue, 'value' | 'leaseId'> | undefined
}

export interface RangeResult {
  /** Changes when the cluster was made anew: revisions seen before mean nothing then. */
  clusterId: string
  revision: number
  kvs: KeyValue[]
  /** Keys in the range, also those past `limit`. */
  count: number
  more: boolean
}

/** One key's change, in revision order. A delete carries only the key and the revision that deleted it. */
export type KeyValueChange =
  | { type: 'put'; key: string; kv: KeyValue; revision: number; former?: KeyValue }
  | { type: 'delete'; key: string; revision: number; former?: KeyValue }

/**
 * Why a call did not answer with a result:
 * - `refused`: etcd looked at it and said no; nothing was changed, and asking again says the same;
 * - `unavailable`: it was certainly not carried out (nobody reachable took it); trying later is safe;
 * - `outcome-unknown`: it may have been carried out, or may still be. Only a write ever ends so.
 */
export type FailureKind = 'refused' | 'unavailable' | 'outcome-unknown'

export class ClusterFailure extends MessageError {
  override readonly name = 'ClusterFailure'
  constructor(
    readonly kind: FailureKind,
    message: Message,
    /**
     * The cause, if it is one that callers act on. The first write that fails with `no-space` is `outcome-unknown`, because
     * etcd applies the write that exceeds its quota and still returns the error. But it was answered, so no copy is in
     * flight and a read shows its outcome.
     */
    readonly reason?:
      | 'lease-not-found'
      | 'compacted'
      | 'no-space'
      | 'corrupt'
      /** The request itself is wrong, whatever the cluster holds: a fault of ours. */
      | 'malformed'
      | 'permission-denied'
      /** Never sent: the venue is at a higher level than this release knows, or at a lower one than the value needs. */
      | 'house-newer'
      | 'house-older'
      /** Never sent: changes are coming back after a restore, or one that could not has locked a key. */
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

/** Whether the cluster refuses all writes until a person repairs it: it is full, or has damaged data. */
export function needsMending(error: unknown): error is ClusterFailure {
  return error instanceof ClusterFailure && (error.reason === 'no-space' || error.reason === 'corrupt')
}

export interface RangeOptions {
  /** Reads the past at this revision; the newest state when absent. */
  revision?: number | undefined
  limit?: number | undefined
  keysOnly?: boolean
  countOnly?: boolean
  /** Only the keys that were last written after this revision. etcd still reads the others, and `count` has them. */
  writtenAfter?: number | undefined
}

/** A bounded wait for an answer; the connection has its own defaults. */
export interface CallOptions {
  deadlineMs?: number | undefined
}

/** A member's state, as the member reports it. */
export interface MemberDetails {
  version: string
  leader: boolean
  /** Follows without a vote until it is promoted. */
  learner: boolean
  raftIndex: number
  appliedIndex: number
  /** The database's size on disk, and the part of it that holds data. */
  dbSizeBytes: number
  dbInUseBytes: number
  /** This member's alarms, such as `CORRUPT`, and any member's `NOSPACE`. Any alarm blocks all writes until it is disarmed. */
  alarms: string[]
}

/** What one member answers; `problem` instead when it did not. */
export type MemberStatus = { endpoint: string } & (
  | ({
      answers: true
      roundTripMs: number
      /** Hexadecimal, as etcd's own tools write it. */
      memberId?: string
      raftTerm?: number
      /** In a cluster with users, only `root` may. Before etcd 3.5.32 and 3.6.12 only `root` gets the details, too. */
      mayMaintain: boolean
      /** This till signs in with a password, or was refused something. */
      hasUsers?: true
    } & Partial<MemberDetails>)
  | { answers: false; problem: string }
)

/** One member as the cluster lists it, whether it runs or not. */
export interface EtcdMember {
  memberId: string
  /** Empty until it has started for the first time. */
  name: string
  peerUrls: string[]
  clientUrls: string[]
  learner: boolean
}

/** Cluster maintenance; no sale needs any of it. All ids are hexadecimal. */
export interface ClusterCare {
  /** The list from any member that answers, even without a quorum. With `agreed`: a quorum's list, never stale. */
  members(options?: { agreed?: boolean }): Promise<EtcdMember[]>
  /** The member's metrics in Prometheus text format; rejects if they cannot be reached. */
  metrics(endpoint: string): Promise<string>
  /** Gives the space of what was deleted back to the disk. The member answers nobody until it is done. */
  defragment(endpoint: string): Promise<void>
  /** Each alarm with the id of the member that raised it; `0` means all members. Needs a quorum. */
  alarms(): Promise<{ memberId: string; alarm: string }[]>
  /** Clears the alarms whose cause may be gone: space alarms, and alarms of removed members. */
  disarm(): Promise<void>
  /** Lets another member lead. */
  moveLeader(toMemberId: string): Promise<void>
  /** @returns the new member's id. It has no vote until it is promoted. */
  addLearner(peerUrl: string): Promise<string>
  /** Refused until the learner has caught up. */
  promote(memberId: string): Promise<void>
  remove(memberId: string): Promise<void>
}

/** The one way to the cluster. Everything it rejects with is a `ClusterFailure`. */
export interface Connection {
  /** The endpoints in use. A connection that was given all members follows them as they come and go. */
  readonly endpoints: readonly string[]
  readonly namespace: string
  /** The current access settings, for code that opens its own connection. */
  readonly access: ClusterAccess & { namespace: string }
  /**
   * Switches to new endpoints or credentials of the same cluster. Calls and watches continue; calls in flight get a few
   * seconds to finish.
   * @param access.isInOrder exactly these endpoints are asked, in this order, and open connections to them stay
   */
  moveTo(access: Pick<ClusterAccess, 'endpoints' | 'credentials'> & { isInOrder?: boolean }): void

  get(key: string, options?: CallOptions & { revision?: number | undefined }): Promise<KeyValue | undefined>
  /** A possibly stale read from any member, for features that must work without a quorum. */
  getOld(key: string): Promise<KeyValue | undefined>
  /** One linearizable read of the keys from `from` up to, not including, `to`. Retried, within bounds. */
  range(from: string, to: string, options?: RangeOptions & CallOptions): Promise<RangeResult>
  /** Every key that starts with `prefix`, page by page, all at one revision. */
  pages(
    prefix: string,
    options?: Pick<RangeOptions, 'revision' | 'keysOnly' | 'writtenAfter'> & { pageSize?: number },
  ): AsyncIterable<RangeResult>
  /**
   * Makes a quorum write a no-op to its disks. Retried, within bounds.
   * @param options.atOnce asks all members in parallel; asked in turn, each silent member would cost a deadline
   */
  confirm(options?: CallOptions & { atOnce?: boolean }): Promise<void>
  /** When a quorum last confirmed a transaction, by `performance.now()`; 0: never. */
  readonly confirmedAt: number
  /** Sent exactly once, to one member. */
  txn(txn: Txn, options?: CallOptions & { withFormer?: boolean }): Promise<TxnResult>

  leases: {
    /** @returns the new lease's id. */
    grant(ttlSeconds: number, options?: CallOptions): Promise<string>
    /** Sets it back to its full time. @returns the seconds it now has; a failure `lease-not-found` when it is over. */
    renew(leaseId: string, options?: CallOptions): Promise<number>
    revoke(leaseId: string, options?: CallOptions): Promise<void>
    /** @returns seconds left, or -1 when it is over. */
    timeToLive(leaseId: string, options?: CallOptions): Promise<number>
  }

  /** Opens a raw watch on the keys under `prefix` from `startRevision` on. `cluster/watch` is its only user. */
  openWatch(request: WatchRequest): WatchStream
  /**
   * Calls `listener` when an answer comes from a different cluster than the last.
   * @returns the way to stop listening.
   */
  onClusterChanged(listener: (clusterId: string) => void): () => void

  /** Asks every endpoint by itself, side by side; one that does not answer within `deadlineMs` has a `problem`. */
  members(options?: CallOptions): Promise<MemberStatus[]>
  /**
   * The whole store of one member, every namespace of it, as `etcdctl snapshot save` writes it to a file. It comes from
   * a follower where there is one, which has less to do.
   */
  snapshot(): AsyncIterable<SnapshotPart>
  compact(revision: number): Promise<void>
  readonly care: ClusterCare
  close(): void
}

export interface SnapshotPart {
  bytes: Uint8Array
  /** How much follows after this part. */
  remainingBytes: number
}

export interface WatchRequest {
  prefix: string
  startRevision: number
  /** Each change also has the key's `former` state. */
  withFormer?: boolean | undefined
  /** The endpoint whose watch just failed: another one is taken if one answers. */
  avoid?: string | undefined
  /** Revisions come whole and in order. */
  onResponse(response: WatchResponse): void
  /** Called once, whatever the reason, except after `close`; no response follows. */
  onEnd(failure: ClusterFailure): void
}

export interface WatchResponse {
  clusterId: string
  /** The member's revision when it made the response; a member may be behind the one asked before. */
  revision: number
  /** The first response: the watch is established. */
  created: boolean
  changes: KeyValueChange[]
}

export interface WatchStream {
  readonly endpoint: string
  close(): void
}
