/**
 * Runs one integrity check in a separate process, because parsing and cross-checking hundreds of thousands of values
 * would slow down the counter. The process reports its progress and then the result.
 */
import type { IntegrityCheckResult } from '#shared/cluster/integrity-check-contract'
import type { ClusterAccess } from '../../cluster/etcd/access/model'
import { connect } from '../../cluster/etcd/connection'
import { log, workFor } from '../../platform/processes/within'
import { prove } from './prove'

export interface IntegrityCheckPlan extends ClusterAccess {
  namespace: string
}

export type IntegrityWorkerMessage =
  | { type: 'progress'; done: number; total: number }
  | { type: 'proved'; result: IntegrityCheckResult }
  | { type: 'failed' }

async function begin(plan: IntegrityCheckPlan): Promise<void> {
  const connection = connect({ ...plan, seed: `proof-${process.pid}`, log })
  try {
    const result = await prove(connection, log, (done, total) => tell({ type: 'progress', done, total }))
    tell({ type: 'proved', result })
  } catch (error) {
    log.warn({ 'event.action': 'proof-failed', err: error }, 'the integrity check failed')
    tell({ type: 'failed' })
  } finally {
    connection.close()
  }
}

const tell = workFor<IntegrityCheckPlan, IntegrityWorkerMessage>(
  plan => void begin(plan),
  async () => {},
)
