import { newId } from '#shared/base/ids'
import { untilAnswered } from '../cluster/etcd/until-answered'
import type { AuditLogEntry } from './audit-log'
import type { KeptEach } from './kept'
import type { Uses } from './uses'

export interface RecordsLater extends Uses<'auditLog' | 'log'> {
  waitingRecords: KeptEach<{ actor: string; subject: string; action: string }>
}

/**
 * Writes an audit record in the background, for actions that must also work while the cluster is full or has no quorum. A
 * pending record is kept on disk, so that it survives a restart.
 */
export function recordLater(terminal: RecordsLater, entry: AuditLogEntry, againMs = 2_000): void {
  void record(terminal, newId(), entry, againMs)
}

/** Resumes writing the records left pending by an earlier run. */
export async function recordWhatWaits(terminal: RecordsLater): Promise<void> {
  const { waitingRecords } = terminal
  for (const operationId of await waitingRecords.ids()) {
    const entry = await waitingRecords.read(operationId).catch(error => missing(terminal, error))
    if (entry) void record(terminal, operationId, entry as AuditLogEntry)
  }
}

async function record(terminal: RecordsLater, operationId: string, entry: AuditLogEntry, againMs = 2_000) {
  const { auditLog, waitingRecords } = terminal
  let isKept: Promise<boolean> | undefined
  const onWait = () => {
    isKept ??= waitingRecords.write(operationId, entry).then(
      () => true,
      () => false,
    )
  }
  const write = () => auditLog.administer({ operationId, compare: [], success: [], entry })
  try {
    await untilAnswered(write, { signal: new AbortController().signal, againMs, evenRefused: true, onWait })
    await isKept
    await waitingRecords.remove(operationId)
  } catch (error) {
    if (!(await isKept)) missing(terminal, error, entry.action)
  }
}

const missing = ({ log }: RecordsLater, err: unknown, action?: string): undefined =>
  void log.error(
    { 'event.action': 'audit-record-missing', 'audit.action': action, err },
    'an entry is missing from the audit trail because the cluster did not accept it',
  )
