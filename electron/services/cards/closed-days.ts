import type { CardDay } from '#shared/cards/card-terminal'
import { put } from '../../cluster/etcd/txn'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { cardDayKey, keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { withSignOf } from './day'
import type { CardJournalEntry } from './journal'

const againMs = 2_000

/**
 * Stores each end-of-day task in this list exactly once, with its audit record. Waits if the cluster is unreachable.
 * @param signal aborts the wait
 */
export async function recordDays(
  { auditLog, terminalId }: Uses<'auditLog' | 'terminalId'>,
  entries: readonly CardJournalEntry[],
  signal: AbortSignal,
): Promise<void> {
  for (const entry of entries) {
    const closed = cardDayOf(entry, terminalId)
    if (!closed) continue
    const { taskId: operationId } = entry
    const { by: actor, terminalId: _till, at: _at, ...detail } = closed
    const subject = cardDayKey(closed)
    const record = async () =>
      (await auditLog.wasAdministered(operationId)) ||
      auditLog.administer({
        operationId,
        compare: [],
        success: [put(subject, keyspace.cardDay.encode(closed))],
        entry: { actor, subject, action: 'card-day-closed', detail },
      })
    await untilAnswered(record, { signal, againMs })
  }
}

function cardDayOf({ closes, outcome, task, at }: CardJournalEntry, terminalId: string): CardDay | undefined {
  const done = closes && outcome && withSignOf(closes.tillMinor, outcome)
  if (!closes || done?.is !== 'done') return undefined
  const { totals, deviceId = '' } = done
  const count = totals?.brands.reduce((sum, brand) => sum + brand.count, 0)
  return {
    ...closes,
    terminalId,
    deviceId,
    at: new Date(at).toISOString(),
    currency: task.currency,
    ...(totals && { totalMinor: totals.totalMinor }),
    ...(count ? { count } : {}),
  }
}
