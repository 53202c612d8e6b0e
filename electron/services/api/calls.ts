import { createHmac, hash } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { v5 } from 'uuid'
import { type ApiKey, actorOf } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import { Refusal } from '#shared/contract/refusals'
import { type ClusterFailure, isFull, type KeyValue } from '../../cluster/etcd/model'
import { get, put, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type StoredCall } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { AuditLog } from '../../terminal/audit-log'
import { unknownAfter } from '../../terminal/refusing'
import type { Uses } from '../../terminal/uses'
import type { DayLease } from './day-lease'
import { isRevoked } from './keys'
import { isStillTrue } from './stored-answer'

export type ApiCallOutcome = NonNullable<StoredCall['outcome']>

export interface WritingCall {
  key: ApiKey
  secret: string
  idempotencyKey: string
  operation: string
  input: unknown
}

export interface ApiAttempt {
  /** The same for every retry of the call. Used as the id of anything that the call creates. */
  callId: string
}

/**
 * Makes a call idempotent: it runs once, and every retry gets the same outcome at any till. The first till to write the
 * call's key does the work. If that till dies, a retry repeats the work with the same ids, so the services recognise the
 * repeat.
 * @param work must throw only when the outcome is unknown, so that the call can be retried
 * @throws `KEY_UNKNOWN`, `CALL_ID_REUSED`, `CALL_RUNNING`, and the errors of `isStillTrue`
 */
export type Once = (
  call: WritingCall,
  work: (attempt: ApiAttempt) => Promise<ApiCallOutcome>,
) => Promise<{ outcome: ApiCallOutcome; isRepeated: boolean }>

const lookEveryMs = 25
/** How long a retry waits for another till. */
const waitForMs = 10_000
/** An attempt older than this is assumed to have been abandoned by the till that started it. */
const givenUpAfterMs = 60_000

interface CallsOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock'> {
  lease: DayLease
  auditLog(): Promise<AuditLog>
}

export function createOnce({ connection, replica, terminalId, clock, lease, auditLog }: CallsOptions): Once {
  const kind = keyspace.apiCall
  /** The latest attempt for each call that is running on this till. The next attempt waits for it to finish. */
  const turns = new Map<string, Promise<unknown>>()

  const isOthers = ({ terminalId: owner, at }: StoredCall) =>
    owner !== terminalId &&
    replica.state.presences.has(owner) &&
    clock.now() - Date.parse(at) < givenUpAfterMs

  /**
   * A full store rejects new calls, but still returns the outcomes of finished calls. An unfinished call might already
   * have created its order.
   */
  async function endedCall(key: string, full: ClusterFailure): Promise<KeyValue> {
    const kv = await connection.get(key)
    if (!kv) throw new Refusal('STORAGE_FULL', {})
    if (!kind.edit(kv).outcome) throw unknownAfter(full)
    return kv
  }

  /** Claims the call for this till, unless it already has an outcome that is still true. */
  async function claim(key: string, fingerprint: string, input: unknown) {
    let seen: KeyValue | undefined
    for (const giveUpAt = clock.monotonic() + waitForMs; clock.monotonic() < giveUpAt; ) {
      const stored = seen && kind.edit(seen)
      if (stored && stored.fingerprint !== fingerprint) throw apiError('CALL_ID_REUSED')
      if (stored?.outcome && (await isStillTrue({ connection, replica }, stored, input)))
        return { outcome: stored.outcome }
      if (stored && !stored.outcome && isOthers(stored)) {
        await pause(lookEveryMs)
        seen = await connection.get(key)
        continue
      }
      // The id is derived from the call, so a retry finds what the call created even if the response was lost in a
      // restore.
      const callId = stored?.callId ?? v5(`${key} ${fingerprint}`, v5.URL)
      const claimed = { callId, fingerprint, terminalId, at: instantOf(clock) }
      try {
        const { succeeded, revision, results } = await lease.with(leaseId =>
          connection.txn({
            compare: [unchanged(key, seen?.modRevision ?? 0)],
            success: [put(key, kind.encode(claimed), { leaseId })],
            failure: [get(key)],
          }),
        )
        if (succeeded) return { claimed, revision }
        seen = results[0]?.op === 'get' ? results[0].kvs[0] : undefined
      } catch (error) {
        if (!isFull(error)) throw error
        seen = await endedCall(key, error)
      }
    }
    throw apiError('CALL_RUNNING')
  }

  async function attempt(key: string, ...[call, work]: Parameters<Once>): ReturnType<Once> {
    const { operation, input, secret } = call
    const fingerprint = createHmac('sha256', secret)
      .update(JSON.stringify([operation, input]))
      .digest('base64url')
    const { outcome: known, claimed, revision } = await claim(key, fingerprint, input)
    if (known) return { outcome: known, isRepeated: true }
    // From here on, the replica includes everything that preceded the call, such as revocations and holds made at other
    // tills.
    await replica.reached(revision)
    if (isRevoked(replica.state, call.key)) throw apiError('KEY_UNKNOWN')
    const outcome = await work({ callId: claimed.callId })
    const detail = { operation, outcome: outcome.refusal?.code ?? 'done' }
    const written = await (await auditLog())
      .administer({
        compare: [unchanged(key, revision)],
        success: [put(key, kind.encode({ ...claimed, outcome }), { ignoreLease: true })],
        entry: { actor: actorOf(call.key).username, action: 'api-called', subject: key, detail },
      })
      // The work is done, so the client must not be told that nothing changed.
      .catch((error: unknown) => Promise.reject(isFull(error) ? unknownAfter(error) : error))
    if (!written.succeeded) throw apiError('CALL_RUNNING')
    await replica.reached(written.revision)
    return { outcome, isRepeated: false }
  }

  return (call, work) => {
    const key = kind.key(call.key.keyId, hash('sha256', call.idempotencyKey))
    const next = () => attempt(key, call, work)
    const turn = turns.get(key)?.then(next, next) ?? next()
    turns.set(key, turn)
    return turn.finally(() => turns.get(key) === turn && turns.delete(key))
  }
}
