import { basketEnded } from '#shared/selling/actions'
import { allUnder } from '../../../cluster/etcd/all-under'
import { limits } from '../../../cluster/etcd/connection/limits'
import { ClusterFailure, type Compare, type KeyValue, type Op } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { packed, put, remove, unchanged } from '../../../cluster/etcd/txn'
import {
  type AuditRecord,
  keyspace,
  kindOf,
  type RestoreEpoch,
  rememberedForMs,
  restoreEpochKey,
} from '../../../data/keyspace'
import { trustedNowMs } from '../../../terminal/trusted-date'
import type { Uses } from '../../../terminal/uses'
import { eraseDoubles, erasedMark, finishErasures, removal } from '../../customers'
import {
  fingerprint,
  holdsOrder,
  idOf,
  inReplayOrder,
  type JournalledChange,
  type JournalledWrite,
  valuesOf,
} from '../changes/change'
import { forgottenIn, someAddress, withoutForgotten } from '../changes/forgetting'
import { stamping } from '../changes/noting'
import { listing } from './conflicts'
import { withSharedKeysMerged } from './drawer-steps'
import { fenced, RestoreEpochChanged } from './fence'
import { handedChanges } from './hand-in'
import { hasPlaces } from './places'
import { reasonFor } from './reason'
import type { EpochReading } from './restore-epoch'
import { type RecoverySnapshot, type RecoveryVerdict, verdictOn } from './verdict'

const { handed, recovered, conflict, audit, claim, stamp } = keyspace

export type ReplayOptions = Uses<'connection' | 'replica' | 'clock' | 'log'>

/**
 * Replays all uploaded changes, each in one transaction. The transaction also deletes the change's `handed` key and
 * compares the restore epoch. Any till can therefore resume after a power cut, and nothing is replayed twice.
 * @param onBack called with the audit records of each recovered change
 * @returns false if the restore epoch's key changed during the replay
 */
export async function replay(
  options: ReplayOptions,
  reading: EpochReading & { era: RestoreEpoch },
  onBack: (record: AuditRecord) => void,
): Promise<boolean> {
  try {
    await replayAll({ ...options, connection: fenced(options.connection, reading) }, reading, onBack)
    return true
  } catch (error) {
    if (error instanceof RestoreEpochChanged) return false
    throw error
  }
}

async function replayAll(...[options, reading, onBack]: Parameters<typeof replay>): Promise<void> {
  const { connection, log } = options
  const { era: restoreEpoch } = reading
  const changes = inReplayOrder(await handedChanges(connection))
  const forgotten = await forgottenIn(options, restoreEpoch, changes)
  let { revision } = reading
  let leaseId: string | undefined

  async function opsOf(
    { at }: JournalledChange,
    writes: readonly JournalledWrite[],
    keys: ReadonlyMap<string, KeyValue>,
  ): Promise<Op[]> {
    const ops: Op[] = []
    for (const { key, value, erases } of writes) {
      // An erased email may now have a different outbox entry.
      const erased = erases && keys.get(key)
      if (value === undefined) ops.push(...(erased ? removal(erased) : [remove(key)]))
      else if (!kindOf(key)?.traits.onLease) ops.push(put(key, value))
      else if ((trustedNowMs(options) ?? 0) - Date.parse(at) < rememberedForMs) {
        leaseId ??= await connection.leases.grant(rememberedForMs / 1_000)
        ops.push(put(key, value, { leaseId }))
      }
    }
    return ops
  }

  /** @param isUnfit true if the cluster cannot accept the change as it is */
  async function tryOnce(journaled: JournalledChange, isUnfit = false): Promise<boolean> {
    const change = await withAddresses(options, journaled)
    const id = idOf(change)
    const keys = await readKeys(connection, [
      recovered.key(id),
      conflict.key(id),
      ...change.writes.map(({ key }) => key),
    ])
    const found = {
      era: restoreEpoch,
      keys,
      hasPlaces: await hasPlaces(options, change, restoreEpoch, revision),
    }
    const verdict: RecoveryVerdict = isUnfit
      ? { is: 'conflict', writes: [] }
      : await judge(options, change, found)
    const reason = async () => (isUnfit ? { why: 'damaged' as const } : reasonFor(connection, change, found))
    if (await endHoldsOn(options, verdict.writes, keys)) return false
    const marks =
      verdict.is === 'conflict'
        ? await listing(options, change, keys, revision, reason)
        : marksOf(change, verdict, keys)
    if (verdict.is !== 'there' && !isUnfit) marks.push(...stampOfErasure(journaled))
    const txn = packed({
      // Add the fence's compare here, because the transaction might have no room for it once it is packed.
      compare: [unchanged(restoreEpochKey, reading.modRevision), ...asRead(verdict.writes, keys, revision)],
      success: [...(await opsOf(change, verdict.writes, keys)), ...marks, remove(handed.key(id))],
    })
    const result = await connection.txn(txn, { deadlineMs: limits.deadlineMs.bulk })
    revision = result.revision
    const isBack = verdict.is === 'back' || verdict.is === 'back-without-record'
    if (result.succeeded && isBack) for (const record of valuesOf(change, audit)) onBack(record)
    return result.succeeded
  }

  /** A single oversized or damaged change must not stop the venue from selling. */
  function tryOrList(change: JournalledChange): Promise<boolean> {
    const listed = (writes: JournalledWrite[]) => (err: unknown) => {
      if (err instanceof ClusterFailure && err.reason !== 'malformed') throw err
      log.error({ 'event.action': 'change-unfit', err }, 'could not replay a change; listing it instead')
      return tryOnce({ ...change, writes }, true)
    }
    // An order that cannot even be listed as a lost sale becomes a plain conflict.
    const withoutOrders = change.writes.filter(({ key }) => !holdsOrder(key))
    return tryOnce(change).catch(listed(change.writes)).catch(listed(withoutOrders))
  }

  for (const whole of changes) {
    const change = withoutForgotten(whole, forgotten)
    if (!restoreEpoch.outcome) await endBasketsOf(options, change)
    while (!(await tryOrList(change)));
  }
  const doubles = restoreEpoch.outcome ? await eraseDoubles(connection, forgotten.left, forgotten.moment) : []
  for (const username of doubles) forgotten.usernames.add(username)
  await finishErasures(connection, forgotten)
  // The last stamp may contain an erased username.
  await connection.txn({ compare: [], success: [stamping] })
  const hasErased =
    doubles.length > 0 || changes.some(change => valuesOf(change, keyspace.config.erased).length > 0)
  // Other tills purge their data only when the erasure mark is written. A late erasure's own mark loses to a newer mark,
  // so write it again.
  if (restoreEpoch.outcome && hasErased)
    await connection.txn({ compare: [], success: [erasedMark(forgotten.moment.at)] })
}

/** Gives a conflicting drawer step a second chance with its shared keys merged, and adds those keys to `found`. */
async function judge(
  options: ReplayOptions,
  change: JournalledChange,
  found: RecoverySnapshot & { keys: Map<string, KeyValue> },
): Promise<RecoveryVerdict> {
  const exact = verdictOn(change, found)
  // A listed step may already have been redone or discarded.
  if (exact.is !== 'conflict' || found.keys.has(conflict.key(idOf(change)))) return exact
  const merged = await withSharedKeysMerged(options, change)
  if (!merged) return exact
  for (const [key, kv] of merged.keys) found.keys.set(key, kv)
  const second = verdictOn(merged.change, found)
  return second.is === 'back' ? second : exact
}

function stampOfErasure({ writes }: JournalledChange): Op[] {
  const erased = writes.flatMap(({ key, value, was, erases }) => (erases && !value ? { key, was } : []))
  return erased.length > 0 ? [put(stamp.key('house'), stamp.encode({ erased }))] : []
}

function marksOf(
  change: JournalledChange,
  { is }: RecoveryVerdict,
  keys: ReadonlyMap<string, KeyValue>,
): Op[] {
  const id = idOf(change)
  // The mark written by an earlier recovery might contain a booking.
  if (keys.has(recovered.key(id))) return []
  const [deed] = (is === 'back-without-record' ? valuesOf(change, audit) : []).map(
    ({ terminalId, at, actor, action, subject, detail }) => ({
      terminalId,
      at,
      actor,
      action,
      subject,
      detail,
    }),
  )
  const mark = put(recovered.key(id), recovered.encode({ deed }))
  return is === 'there' ? [mark] : [mark, remove(conflict.key(id))]
}

/** Looks up the addresses that a change releases but does not name. */
async function withAddresses(
  { connection }: ReplayOptions,
  change: JournalledChange,
): Promise<JournalledChange> {
  const owners = change.writes.flatMap(({ key, was }) => (key === someAddress ? [was] : []))
  if (owners.length === 0) return change
  const freed = (await allUnder(connection, someAddress))
    .filter(({ key, value }) => owners.includes(fingerprint(key, value)))
    .map(({ key }): JournalledWrite => ({ key, erases: true }))
  return { ...change, writes: [...change.writes.filter(({ key }) => key !== someAddress), ...freed] }
}

/** A paid ticket takes priority over a basket. Most conflicting baskets come from the backup and were sold long ago. */
async function endHoldsOn(
  { connection }: ReplayOptions,
  writes: readonly JournalledWrite[],
  keys: ReadonlyMap<string, KeyValue>,
) {
  const leases = new Set(writes.flatMap(({ key }) => (claim.parts(key) && keys.get(key)?.leaseId) ?? []))
  for (const leaseId of leases) await connection.leases.revoke(leaseId)
  return leases.size > 0
}

/** A basket from the backup that has since been recalled, transferred or released must not hold its places again. */
async function endBasketsOf({ connection }: ReplayOptions, change: JournalledChange): Promise<void> {
  for (const { subject, detail } of valuesOf(change, audit)) {
    if (!basketEnded.safeParse(detail).success) continue
    const leaseId = keyspace.basket.parts(subject) && (await connection.get(subject))?.leaseId
    if (leaseId) await connection.leases.revoke(leaseId)
  }
}

const comparedSinglyUpTo = 50

/** Checks that the keys are unchanged since they were read (after `revision`). Large sets are compared as one range per kind. */
function asRead(
  writes: readonly JournalledWrite[],
  found: ReadonlyMap<string, KeyValue>,
  revision: number,
): Compare[] {
  if (writes.length <= comparedSinglyUpTo)
    return writes.map(({ key }) => unchanged(key, found.get(key)?.modRevision ?? 0))
  const ranges = new Map<string | undefined, { key: string; rangeEnd: string }>()
  for (const key of writes.map(write => write.key).sort()) {
    const [kind] = key.split(':')
    ranges.set(kind, { key: ranges.get(kind)?.key ?? key, rangeEnd: `${key}\0` })
  }
  return [...ranges.values()].map(range => ({ ...range, target: 'mod', is: '<', revision: revision + 1 }))
}
