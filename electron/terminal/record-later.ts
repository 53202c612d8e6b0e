import { newId } from '#shared/base/ids'
import { untilAnswered } from '../cluster/until-answered'
import type { Log } from '../logging/log'
import type { Book, Entry } from './book'

const patienceMs = 60_000
const againMs = 2_000

/**
 * Writes an audit record in the background, with retries. For actions that must also work while the cluster is full or
 * has no quorum.
 */
export function recordLater({ book, log }: { book: Book; log: Log }, entry: Entry): void {
  const step = { operationId: newId(), compare: [], success: [], entry }
  const signal = AbortSignal.timeout(patienceMs)
  untilAnswered(() => book.administer(step), { signal, againMs, evenRefused: true }).catch(
    (error: unknown) => {
      log.error(
        { 'event.action': 'audit-record-missing', 'audit.action': entry.action, err: error },
        'something is missing from the audit trail: the cluster did not take it',
      )
    },
  )
}
