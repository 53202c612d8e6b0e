import { setTimeout as pause } from 'node:timers/promises'
import { type ApiKey, actorOf } from '#shared/api/api-keys'
import { newId } from '#shared/base/ids'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { AuditLog } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'

/**
 * Reads are recorded in batches. With one record per read, these records would outgrow the sales records within days, and
 * every read would need a quorum.
 */
const writeEveryMs = 5 * 60_000
/** How long a closing till waits for the cluster to accept the final counts. */
const lastWriteMs = 2_000

export interface ApiCallCounter {
  /** Counts a read-only call towards the key's next record in the audit trail. */
  count(key: ApiKey, call: string): void
  close(): Promise<void>
}

interface ApiCallCounts {
  operationId: string
  actor: string
  since: string
  calls: Record<string, number>
}

export function createTally({
  auditLog,
  clock,
  log,
}: Uses<'clock' | 'log'> & { auditLog(): Promise<AuditLog> }): ApiCallCounter {
  const counting = new Map<string, ApiCallCounts>()
  /** Counts that the cluster has not confirmed. They are sent again under the same id. */
  const due = new Set<ApiCallCounts>()
  let stopWaiting: (() => void) | undefined

  async function write(): Promise<void> {
    stopWaiting = undefined
    for (const counted of counting.values()) due.add(counted)
    counting.clear()
    try {
      for (const counted of due) {
        const { operationId, actor, ...detail } = counted
        const subject = keyspace.config.apiKeys.key()
        const entry = { actor, action: 'api-calls-counted' as const, subject, detail }
        await (await auditLog()).administer({ operationId, compare: [], success: [], entry })
        due.delete(counted)
      }
    } catch (error) {
      log.warn({ 'event.action': 'api-calls-not-recorded', err: error }, 'could not record API usage')
    }
  }

  return {
    count(key, call) {
      const actor = actorOf(key).username
      const counted = counting.get(actor) ?? {
        operationId: newId(),
        actor,
        since: instantOf(clock),
        calls: {},
      }
      counting.set(actor, counted)
      counted.calls[call] = (counted.calls[call] ?? 0) + 1
      stopWaiting ??= clock.after(writeEveryMs, () => void write())
    },
    async close() {
      stopWaiting?.()
      await Promise.race([write(), pause(lastWriteMs, undefined, { ref: false })])
    },
  }
}
