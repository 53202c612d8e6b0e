import { newId } from '#shared/base/ids'
import { needsMending } from '../cluster/model'
import { untilAnswered } from '../cluster/until-answered'
import type { Log } from '../logging/log'
import type { Book, Entry } from './book'

/**
 * Writes an audit record in the background, with retries. For actions that must also work while the cluster is full or
 * has no quorum. A silent cluster gets `patienceMs`; one that needs a repair gets as long as this till runs.
 */
export function recordLater(
  { book, log }: { book: Book; log: Log },
  entry: Entry,
  { patienceMs = 60_000, againMs = 2_000 } = {},
): void {
  const step = { operationId: newId(), compare: [], success: [], entry }
  async function record(): Promise<void> {
    let isInRepair = false
    const write = () =>
      book.administer(step).catch((error: unknown) => {
        isInRepair ||= needsMending(error)
        throw error
      })
    // The nodes restart for a larger quota, so the patience begins anew after each sign of a repair.
    for (;;) {
      isInRepair = false
      const signal = AbortSignal.timeout(patienceMs)
      try {
        return void (await untilAnswered(write, { signal, againMs, evenRefused: true }))
      } catch (error) {
        if (!isInRepair || !signal.aborted) throw error
      }
    }
  }
  record().catch((error: unknown) => {
    log.error(
      { 'event.action': 'audit-record-missing', 'audit.action': entry.action, err: error },
      'something is missing from the audit trail: the cluster did not take it',
    )
  })
}
