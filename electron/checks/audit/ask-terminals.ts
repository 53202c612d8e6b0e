import { newId } from '#shared/base/ids'
import type { ComparedTerminals } from '#shared/cluster/integrity-check-contract'
import { ClusterFailure, type Connection, needsMending } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd, type StoredShown } from '../../data/keyspace'
import type { Log } from '../../platform/logging/log'
import { gather } from './gather'
import type { AuditViolation } from './rule'
import { terminalCounts } from './rules/terminal-counts'

/** If an integrity check crashes, its keys expire after this time. */
const leaseTtlSeconds = 30
/** A hung node uses up one attempt, and so does a leader election. */
const triesAtMost = 5

/** The state that each running terminal shows, all at the same revision. */
export interface ShownEverywhere {
  revision: number
  shown: StoredShown[]
  /** Running terminals that did not respond. */
  silent: string[]
}

/** @param violations the violations found by the audit of that revision */
export function compared(
  { shown, silent }: ShownEverywhere,
  violations: readonly AuditViolation[],
): ComparedTerminals {
  const miscounted = new Set(
    violations.flatMap(({ rule, keys }) => (rule === terminalCounts.name ? keys : [])),
  )
  const isWrong = (terminalId: string) => miscounted.has(keyspace.terminal.key(terminalId))
  const answered = shown.map(({ terminalId }) => terminalId).sort()
  return { same: answered.filter(id => !isWrong(id)), differ: answered.filter(isWrong), silent }
}

/**
 * Asks every running terminal which places it shows as taken. The query is written as a key, so all terminals see it at
 * the same revision. The query and its answers are deleted before this returns.
 * @returns undefined if the store is too full to write the query
 * @throws ClusterFailure if the query cannot be written
 */
export async function askTerminals(connection: Connection, log: Log): Promise<ShownEverywhere | undefined> {
  for (let tries = 1; ; tries++) {
    try {
      return await askOnce(connection, log)
    } catch (error) {
      if (error instanceof ClusterFailure && error.reason === 'no-space') return undefined
      // The connection never retries a write. Retrying here is safe, because each attempt writes a new query.
      const mayPass = error instanceof ClusterFailure && error.kind !== 'refused' && !needsMending(error)
      if (!mayPass || tries === triesAtMost) throw error
    }
  }
}

async function askOnce(connection: Connection, log: Log): Promise<ShownEverywhere> {
  const proofId = newId()
  const leaseId = await connection.leases.grant(leaseTtlSeconds)
  try {
    const question = put(keyspace.proof.key(proofId), keyspace.proof.encode({ proofId }), { leaseId })
    const { revision } = await connection.txn({ compare: [], success: [question] })
    const running = await runningAt(connection, revision)
    const shown = await gather({ connection, log }, keyspace.shown, proofId, running)
    return { revision, shown: [...shown.values()], silent: running.filter(id => !shown.has(id)) }
  } finally {
    await connection.leases.revoke(leaseId).catch((error: unknown) => {
      log.info(
        { 'event.action': 'proof-left-to-lease', err: error },
        'could not remove the integrity check’s requests; they will expire automatically',
      )
    })
  }
}

async function runningAt(connection: Connection, revision: number): Promise<string[]> {
  const prefix = keyspace.presence.prefix()
  const { kvs } = await connection.range(prefix, prefixEnd(prefix), { revision, keysOnly: true })
  return kvs.flatMap(({ key }) => keyspace.presence.parts(key) ?? [])
}
