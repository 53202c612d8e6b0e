import { ClusterFailure, type FailureKind } from '../model'

/** What an error means for the call, and for the host it was sent to. */
export interface FailureClassification {
  failure: ClusterFailure
  /** The host is not responding, and gets no more calls until a probe succeeds. */
  hostIsDown: boolean
}

interface FailureRule {
  /** A rule matches the gRPC status code, the error details, or both. */
  code?: number
  says?: RegExp
  /** `perhaps` means that the request may have been applied, or may yet be. */
  taken: 'refused' | 'not-taken' | 'perhaps'
  reason?: NonNullable<ClusterFailure['reason']>
  hostIsDown?: true
}

const DEADLINE_EXCEEDED = 4
const UNAVAILABLE = 14

/**
 * The first matching rule wins, and an unknown error is treated as `perhaps`. Sources: grpc-js 1.14 `build/src`, etcd 3.5
 * `api/v3rpc/rpctypes/error.go`, `server/etcdserver`, `raft`.
 */
const rules: readonly FailureRule[] = [
  // The request never left this process. Sources: ClientClosedError in etcd3's errors.js, and a call on a closed channel
  // in grpc-js's internal-channel.js.
  { says: /client was already closed|Channel has been shut down/, taken: 'not-taken', reason: 'closed' },
  // load-balancer-pick-first.js: no TCP connection, so no HTTP/2 stream either
  { says: /^No connection established/, taken: 'not-taken', hostIsDown: true },
  // resolver-dns.js
  { says: /^Name resolution failed/, taken: 'not-taken', hostIsDown: true },
  // internal-channel.js close(): calls that were still waiting for a connection
  { says: /^Channel closed before call started/, taken: 'not-taken' },
  // resolving-call.js, load-balancing-call.js getDeadlineInfo(): the deadline passed before a stream was opened
  {
    code: DEADLINE_EXCEEDED,
    says: /Waiting for LB pick|waiting for name resolution|waiting for metadata filters/,
    taken: 'not-taken',
    hostIsDown: true,
  },
  // load-balancing-call.js, progress NOT_STARTED: the session broke between the pick and the request
  { says: /^Failed to start HTTP\/2 stream/, taken: 'not-taken', hostIsDown: true },
  // subchannel-call.js, REFUSED_STREAM: "processed by no application" (RFC 9113, 8.7)
  { says: /^Stream refused by server/, taken: 'not-taken' },
  // client-interceptors.js; compression-filter.js
  { says: /^Request message serialization failure|^Attempted to send message with a size/, taken: 'refused' },

  // etcd rejected the request before proposing it: v3rpc/interceptor.go
  { says: /^etcdserver: no leader/, taken: 'not-taken' },
  { says: /^etcdserver: not capable|^etcdserver: rpc not supported for learner/, taken: 'not-taken' },
  // v3_server.go processInternalRaftRequestOnce, before Propose
  { says: /^etcdserver: too many requests/, taken: 'not-taken' },
  // raft.go ErrProposalDropped: no leader known, or a leadership transfer under way
  { says: /^raft proposal dropped/, taken: 'not-taken' },
  // server.go AddMember, RemoveMember: rejected before the proposal unless all members have been connected for five
  // seconds
  { says: /^etcdserver: unhealthy cluster/, taken: 'not-taken' },
  // auth/store.go: the token is checked before the proposal, and the token's revision is checked before the change is
  // applied. A new token fixes both errors.
  { says: /^etcdserver: invalid auth token/, taken: 'not-taken' },
  { says: /^etcdserver: revision of auth store is old|^auth: revision in header is old/, taken: 'not-taken' },

  // etcd evaluated the request and rejected it.
  { says: /^etcdserver: requested lease not found/, taken: 'refused', reason: 'lease-not-found' },
  { says: /^etcdserver: mvcc: required revision has been compacted/, taken: 'refused', reason: 'compacted' },
  {
    says: /^(etcdserver|auth): permission denied|^etcdserver: user name is empty|^etcdserver: authentication failed/,
    taken: 'refused',
    reason: 'permission-denied',
  },
  // apply_auth.go, the capped applier and the corrupt applier all leave the data unchanged
  { says: /^etcdserver: corrupt cluster/, taken: 'refused', reason: 'corrupt' },
  // quotaApplierV3 (apply.go) returns this error *after* applying the write that exceeded the quota. The check before the
  // proposal (v3rpc/quota.go) and the capped applier return the same error without applying the write. The cases are
  // indistinguishable.
  { says: /^etcdserver: mvcc: database space exceeded/, taken: 'perhaps', reason: 'no-space' },
  // v3rpc/key.go checkTxnRequest and checkIntervals; v3_server.go, before Propose
  {
    says: /^etcdserver: (too many operations in txn request|duplicate key given in txn request|request is too large)/,
    taken: 'refused',
    reason: 'malformed',
  },
  // The server's receive limit in grpc-go. Do not confuse this with grpc-js's own "Received message larger than max",
  // which means that the response was lost.
  { says: /^grpc: received message larger than max/, taken: 'refused' },
  // v3rpc/lease.go, lessor.go: a member that has just lost leadership cannot renew a lease
  { says: /^etcdserver: not leader|not primary lessor|not a primary lessor/, taken: 'perhaps' },
  // INVALID_ARGUMENT, NOT_FOUND, FAILED_PRECONDITION, OUT_OF_RANGE: the request itself is wrong (key.go, checks)
  ...[3, 5, 9, 11].map((code): FailureRule => ({ code, says: /^etcdserver: /, taken: 'refused' })),
  // UNIMPLEMENTED: grpc-go server.go, an older etcd
  { code: 12, taken: 'refused' },
  // PERMISSION_DENIED, UNAUTHENTICATED
  { code: 7, taken: 'refused', reason: 'permission-denied' },
  { code: 16, taken: 'refused', reason: 'permission-denied' },

  // The request was sent, but its outcome is unknown. Sources in v3_server.go: parseProposeCtxErr ("request timed out",
  // sometimes with "possibly due to…"), and ErrStopped after Propose.
  { says: /^etcdserver: request timed out|^etcdserver: server stopped/, taken: 'perhaps', hostIsDown: true },
  // requestCurrentIndex(): a linearizable read during an election
  { says: /^etcdserver: leader changed/, taken: 'perhaps' },
  // Lost quorum: the proposal waited in raft until etcd's own context ended (UNKNOWN, not DEADLINE_EXCEEDED)
  { says: /context deadline exceeded/, taken: 'perhaps', hostIsDown: true },
  { code: DEADLINE_EXCEEDED, taken: 'perhaps', hostIsDown: true },
  // subchannel-call.js: "Connection dropped", ECONNRESET, a write error; the bytes may have arrived
  { code: UNAVAILABLE, taken: 'perhaps', hostIsDown: true },
]

/** Matches the grpc-js message format, such as `14 UNAVAILABLE: details`. etcd3 keeps the text and drops the code. */
const statusText = /(?:^|\s)(\d{1,2}) [A-Z_]+: ([\s\S]*)$/

/** Extracts the cause from the grpc-js message `No connection established. Last error: Error: … . Resolution note:`. */
const causeOf = (message: string) =>
  /Last error: (?:Error: )?(.+?)\.? Resolution note/.exec(message)?.[1] ?? message

/**
 * Classifies the error from a failed call.
 * @param call a read is safe to retry, so its unknown outcome is reported as `unavailable`
 */
export function classify(error: unknown, call: 'read' | 'write'): FailureClassification {
  if (error instanceof ClusterFailure) return { failure: error, hostIsDown: false }
  const text = error instanceof Error ? error.message : String(error)
  const status = statusText.exec(text)
  const code = status ? Number(status[1]) : undefined
  const details = status?.[2] ?? text
  const rule = rules.find(each => (each.code ?? code) === code && (each.says?.test(details) ?? true))
  const kind = kindOf(rule?.taken ?? 'perhaps', call)
  return {
    failure: new ClusterFailure(kind, causeOf(details), rule?.reason, { cause: error }),
    hostIsDown: rule?.hostIsDown ?? false,
  }
}

function kindOf(taken: FailureRule['taken'], call: 'read' | 'write'): FailureKind {
  if (taken === 'refused') return 'refused'
  if (taken === 'not-taken' || call === 'read') return 'unavailable'
  return 'outcome-unknown'
}
