import { newId } from '#shared/base/ids'
import { untilAnswered } from '../cluster/until-answered'
import type { Log } from '../logging/log'
import type { Book, Entry } from './book'

/**
 * Writes an audit record in the background, and tries for as long as this till's connection is open. For actions that
 * must also work while the cluster is full or has no quorum.
 */
export function recordLater({ book, log }: { book: Book; log: Log }, entry: Entry, againMs = 2_000): void {
  const step = { operationId: newId(), compare: [], success: [], entry }
  const { signal } = new AbortController()
  untilAnswered(() => book.administer(step), { signal, againMs, evenRefused: true }).catch(
    (error: unknown) => {
      log.error(
        { 'event.action': 'audit-record-missing', 'audit.action': entry.action, err: error },
        'something is missing from the audit trail: the cluster did not take it',
      )
    },
  )
}
