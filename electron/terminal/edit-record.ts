import type { Message } from '#shared/base/message'
import type { Thing } from '#shared/base/refusals'
import type { AuditAction } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import { englishOf } from '#shared/languages/coded'
import type { Compare, Connection, KeyValue, Op } from '../cluster/etcd/model'
import { put, remove, unchanged } from '../cluster/etcd/txn'
import type { Actor, AuditLog } from './audit-log'

export interface EditOptions {
  connection: Connection
  auditLog: AuditLog
}

/** Which record is edited, and by whom. */
interface RecordEdit<Value> {
  kind: { edit(kv: KeyValue): Value; encode(value: NoInfer<Value>): string }
  key: string
  by: Actor
  /** The record's name in a refusal. */
  what: Message
  /** Idempotency key: a retry with the same id does not repeat the edit. */
  operationId?: string | undefined
}

/** A value of `undefined` removes the record. Without an action nothing is written, unless `unrecorded` is set. */
export type RecordChange<Value> = { value: Value } & (
  | { action?: never; unrecorded?: true }
  | (AuditAction & EditExtras)
)

interface EditExtras {
  /** Additional compares. */
  compare?: readonly Compare[]
  /** Additional writes. */
  also?: readonly Op[]
  /** Awaited after the transaction, but not when the edit is a repeat. */
  onWritten?(revision: number): Promise<void>
}

/** Maximum attempts when another till writes the record first. */
export const editTries = 8

/**
 * Creates, changes or removes a stored record together with its audit record, exactly once.
 * @param change receives the current record, and is called again if another till wins the race. It may throw a refusal.
 * @returns the resulting record
 * @throws Refusal `EDITED_MEANWHILE`, `UNREADABLE`, `UPDATE_NEEDED`, and those of `change`
 */
export async function editRecord<Value, Next extends Value | undefined>(
  { connection, auditLog }: EditOptions,
  { kind, key, by, what, operationId }: RecordEdit<Value>,
  change: (now: Value | undefined) => RecordChange<Next> | Promise<RecordChange<Next>>,
): Promise<Value | Next> {
  const standing = async () => kind.edit(found(await connection.get(key), 'record', englishOf(what)))
  for (let tries = 0; tries < editTries; tries++) {
    const kv = await connection.get(key)
    // Check this after the read, so that `change` never refuses an edit because an earlier attempt at it was applied.
    if (operationId !== undefined && (await auditLog.wasAdministered(operationId))) return standing()
    const changed = await change(kv && kind.edit(kv))
    const isSame = unchanged(key, kv?.modRevision ?? 0)
    const write = () => (changed.value === undefined ? remove(key) : put(key, kind.encode(changed.value)))
    if (changed.action === undefined) {
      if (changed.unrecorded && !(await connection.txn({ compare: [isSame], success: [write()] })).succeeded)
        continue
      return changed.value
    }
    const { value, compare = [], also = [], onWritten, ...action } = changed
    const { succeeded, repeated, revision } = await auditLog.administer({
      operationId,
      compare: [isSame, ...compare],
      success: [write(), ...also],
      entry: { actor: by.username, subject: key, ...action },
    })
    if (repeated) return standing()
    if (!succeeded) continue
    await onWritten?.(revision)
    return value
  }
  throw new Refusal('EDITED_MEANWHILE', { what })
}

/** @throws Refusal `NOT_FOUND` if there is no value */
export function found<Value>(value: Value | undefined, what: Thing, id: string): Value {
  if (value === undefined) throw new Refusal('NOT_FOUND', { what, id })
  return value
}
