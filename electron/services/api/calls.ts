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

export type ApiCallOutcome = NonNullable<StoredCall['outcome']>

export interface WritingCall {
  key: ApiKey
  secret: string
  idempotencyKey: string
  operation: string
  input: unknown
}

export interface ApiAttempt {
  /** The same for every repetition of the call. It is the id of whatever the call makes. */
  callId: string
}

/**
 * Carries a call out once, and gives every repetition the same outcome, at whichever till. The till that first writes
 * the call's key does the work. If it dies, a repetition does the work again under the same ids, which the services
 * recognise.
 * @param work throws only where the outcome is open, so that the call can be repeated
 * @throws `KEY_UNKNOWN`, `CALL_ID_REUSED`, `CALL_RUNNING`
 */
export type Once = (
  call: WritingCall,
  work: (attempt: ApiAttempt) => Promise<ApiCallOutcome>,
) => Promise<{ outcome: ApiCallOutcome; isRepeated: boolean }>

const lookEveryMs = 25
/** How long a repetition waits for another till. */
const waitForMs = 10_000
/** No attempt takes this long: the till that began it has given up. */
const givenUpAfterMs = 60_000

interface CallsOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock'> {
  lease: DayLease
  auditLog(): Promise<AuditLog>
}

export function createOnce({ connection, replica, terminalId, clock, lease, auditLog }: CallsOptions): Once {
  const kind = keyspace.apiCall
  /** The last attempt at each call that runs here. The next one waits for it. */
  const turns = new Map<string, Promise<unknown>>()

  const isOthers = ({ terminalId: owner, at }: StoredCall) =>
    owner !== terminalId &&
    replica.state.presences.has(owner) &&
    clock.now() - Date.parse(at) < givenUpAfterMs

  /** A full store takes no call, but still knows those that have ended. One that has only begun may have made its order. */
  async function endedCall(key: string, full: ClusterFailure): Promise<KeyValue> {
    const kv = await connection.get(key)
    if (!kv) throw new Refusal('STORAGE_FULL', {})
    if (!kind.edit(kv).outcome) throw unknownAfter(full)
    return kv
  }

  /** Makes the call this till's, unless it has an outcome. */
  async function claim(key: string, fingerprint: string) {
    let seen: KeyValue | undefined
    for (const giveUpAt = clock.monotonic() + waitForMs; clock.monotonic() < giveUpAt; ) {
      const stored = seen && kind.edit(seen)
      if (stored && stored.fingerprint !== fingerprint) throw apiError('CALL_ID_REUSED')
      if (stored?.outcome) return { outcome: stored.outcome }
      if (stored && isOthers(stored)) {
        await pause(lookEveryMs)
        seen = await connection.get(key)
        continue
      }
      // The id follows from the call, so a repetition finds what the call made even where a restore lost its answer.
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
    const { outcome: known, claimed, revision } = await claim(key, fingerprint)
    if (known) return { outcome: known, isRepeated: true }
    // From here on the replica has all that was done before the call: revocations, and holds made at other tills.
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
      // The work is done, so the program must not hear that nothing has changed.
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
