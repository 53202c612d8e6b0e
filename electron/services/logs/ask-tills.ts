import { newId } from '#shared/base/ids'
import type { LogFilter, LogLine } from '#shared/logs/log-lines'
import { gather } from '../../checks/audit/gather'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'

/** The request and its responses expire after this time if the requesting till crashes. */
const leaseTtlSeconds = 30

/**
 * Requests log lines from the `awaited` tills. The request and responses are deleted before this returns.
 * @returns the lines from each till that responded; empty if the request cannot be written to the cluster
 */
export async function askTills(
  { connection, terminalId, log }: Uses<'connection' | 'terminalId' | 'log'>,
  filter: LogFilter,
  awaited: readonly string[],
): Promise<Map<string, { lines: LogLine[] }>> {
  if (awaited.length === 0) return new Map()
  const { logQuestion, logAnswer } = keyspace
  const questionId = newId()
  const question = logQuestion.encode({ questionId, askedBy: terminalId, filter })
  try {
    const leaseId = await connection.leases.grant(leaseTtlSeconds)
    await connection.txn({ compare: [], success: [put(logQuestion.key(questionId), question, { leaseId })] })
    const answers = await gather({ connection, log }, logAnswer, questionId, awaited)
    // If this fails, the lease expires anyway.
    await connection.leases.revoke(leaseId).catch(() => {})
    return answers
  } catch (error) {
    if (!(error instanceof ClusterFailure)) throw error
    return new Map()
  }
}
