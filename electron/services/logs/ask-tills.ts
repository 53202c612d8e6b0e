import { newId } from '#shared/base/ids'
import type { LogFilter, LogLine } from '#shared/logs/log-lines'
import { gather } from '../../checks/audit/gather'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'

/** The question and its answers expire after this time, if the till that asked has died. */
const leaseTtlSeconds = 30

/**
 * Asks the `awaited` tills for lines of their logs. Question and answers are deleted before this returns.
 * @returns the lines of each till that answered; of none, if the cluster does not take the question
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
    // If this fails, the lease ends by itself.
    await connection.leases.revoke(leaseId).catch(() => {})
    return answers
  } catch (error) {
    if (!(error instanceof ClusterFailure)) throw error
    return new Map()
  }
}
