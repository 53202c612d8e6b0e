import { keyspace, type StoredTerminal } from '../data/keyspace'
import type { Actor } from './audit-log'
import { type EditOptions, editRecord, found, type RecordChange } from './edit-record'

/** Edits a till's permanent record. @throws Refusal `NOT_FOUND`, or any refusal from `editRecord` */
export function editTill(
  options: EditOptions,
  by: Actor,
  { operationId, terminalId }: { operationId?: string; terminalId: string },
  change: (till: StoredTerminal) => RecordChange<StoredTerminal> | Promise<RecordChange<StoredTerminal>>,
): Promise<StoredTerminal> {
  const kind = keyspace.terminal
  const edit = { kind, key: kind.key(terminalId), by, what: terminalId, operationId }
  return editRecord(options, edit, till => change(found(till, 'till', terminalId)))
}
