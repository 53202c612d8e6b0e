import type { Action } from '#shared/contract/actions'
import { keyspace } from '../../keyspace'
import type { Log } from '../../logging/log'
import type { Book } from '../book'
import { recordLater } from '../record-later'

export type Note = ReturnType<typeof noteIn>

/** Who comes in does not wait for its audit trail, and who goes even less. */
export function noteIn({ book, terminalId, log }: { book: Book; terminalId: string; log: Log }) {
  return (by: string, done: Action): void => {
    log.info(
      { 'event.action': done.action, 'user.name': by, ...done.detail },
      'changed who may use this computer’s nodes',
    )
    recordLater({ book, log }, { actor: by, subject: keyspace.terminal.key(terminalId), ...done })
  }
}
