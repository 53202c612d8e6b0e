import type { ConflictReason } from '#shared/backups/recovery'
import type { Service } from '#shared/contract/service'
import { isSameShift } from '#shared/drawers/shift'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { conflictsIn } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'
import { redoStep } from '../drawers'
import { bookUnposted } from './lost/booked-again'

/** Decisions about the changes that conflict after a restore, other than orders. */
export type ConflictDecisions = Service<'backups', 'settleConflict' | 'settleShift'>
export type ConflictOptions = Parameters<typeof redoStep>[0]

/** The unresolved conflicts, in the order in which the changes were made. */
const openConflicts = ({ replica }: ConflictOptions) =>
  conflictsIn(replica.state)
    .filter(({ settled }) => !settled)
    .sort((a, b) => (a.changeId < b.changeId ? -1 : 1))

/** @returns undefined if the conflict has been resolved, for example from another till's journal */
async function readOpen({ connection, clock }: ConflictOptions, changeId: string, by: string) {
  const kv = await connection.get(keyspace.conflict.key(changeId))
  if (!kv || keyspace.conflict.read(kv).settled) return undefined
  const { step, ...conflict } = keyspace.conflict.edit(kv)
  const resolved = (broughtBack?: true) =>
    put(kv.key, keyspace.conflict.encode({ ...conflict, settled: { at: instantOf(clock), by, broughtBack } }))
  return { step, topic: conflict.topic, key: kv.key, compare: unchanged(kv.key, kv.modRevision), resolved }
}

/** @returns what prevents the recovery, if the conflict is a drawer step that cannot be recovered yet */
async function recover(options: ConflictOptions, by: Actor, changeId: string) {
  const open = await readOpen(options, changeId, by.username)
  if (!open?.step) return undefined
  // A step may depend on the previous one, and a Z report on the sales that waited for their shift.
  await options.replica.reached((await options.connection.range(open.key, `${open.key}\0`)).revision)
  await bookUnposted(options)
  const resolving = { operationId: `${changeId}.r`, compare: open.compare, write: open.resolved(true) }
  return redoStep(options, by, open.step, resolving)
}

/** Recovers every drawer step that nothing contradicts. @returns what prevents the others, by change id */
export async function recoverDrawerSteps(options: ConflictOptions & Uses<'log'>) {
  /** One failed step must not hold up the others, or the list that an admin needs to discard it. */
  const skip = (err: unknown) => {
    if (err instanceof ClusterFailure && err.kind !== 'refused') throw err
    options.log.warn(
      { 'event.action': 'drawer-step-kept', err },
      'a drawer step could not be recovered automatically',
    )
  }
  const reasons: Record<string, ConflictReason> = {}
  for (const { changeId, shift } of openConflicts(options)) {
    const reason = shift && (await recover(options, { username: options.terminalId }, changeId).catch(skip))
    if (reason) reasons[changeId] = reason
  }
  await bookUnposted(options).catch(skip)
  return reasons
}

export function createConflictDecisions(options: ConflictOptions): ConflictDecisions {
  async function discard(
    { username: actor }: Actor,
    { changeId, operationId }: { changeId: string; operationId?: string },
  ) {
    const open = await readOpen(options, changeId, actor)
    if (!open) return
    await options.auditLog.administer({
      operationId,
      compare: [open.compare],
      success: [open.resolved()],
      entry: { actor, action: 'conflict-settled', subject: open.key, detail: { topic: open.topic } },
    })
  }

  return {
    settleConflict: discard,
    async settleShift(by, { shift }) {
      for (const { changeId, shift: own } of openConflicts(options)) {
        if (!isSameShift(shift, own)) continue
        await recover(options, by, changeId)
        await discard(by, { changeId })
      }
    },
  }
}
