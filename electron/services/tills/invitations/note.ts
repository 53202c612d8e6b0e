import type { AuditAction } from '#shared/contract/actions'
import { keyspace } from '../../../data/keyspace'
import { type RecordsLater, recordLater } from '../../../terminal/record-later'

export type InvitationNote = ReturnType<typeof noteIn>

/** Logs an access change. The audit record is written in the background, so that admitting or removing a till never waits. */
export function noteIn(terminal: RecordsLater & { terminalId: string }) {
  const { terminalId, log } = terminal
  return (by: string, done: AuditAction): void => {
    log.info(
      { 'event.action': done.action, 'user.name': by, ...done.detail },
      'changed who may use this computer’s nodes',
    )
    recordLater(terminal, { actor: by, subject: keyspace.terminal.key(terminalId), ...done })
  }
}
