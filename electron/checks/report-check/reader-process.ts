import { ClusterFailure, type Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import { startProcess } from '../../platform/processes'
import type { ReportedRows, WantedReports } from './reported'

export type ReaderPlan = Connection['access'] & { revision: number }
export type ToReader = { plan: ReaderPlan } | { id: number; wanted: WantedReports }
export type FromReader =
  | { id: number; reports: ReportedRows[] }
  | { problem: string; failure?: Pick<ClusterFailure, 'kind' | 'reason'> }

/** Builds a reporting database in a separate process. A read waits for the database, and fails if the process does. */
export function startReader(plan: ReaderPlan, log: Log) {
  const answers: ((reports: ReportedRows[]) => void)[] = []
  let fail: (error: Error) => void
  const failed = new Promise<never>((_, reject) => {
    fail = reject
  })
  // The process may fail before the first read.
  failed.catch(() => {})
  const { send, end } = startProcess<ToReader, FromReader>({
    script: 'report-reader',
    source: import.meta.dirname,
    log,
    onMessage(message) {
      if ('id' in message) return answers[message.id]?.(message.reports)
      const { problem, failure } = message
      fail(failure ? new ClusterFailure(failure.kind, problem, failure.reason) : new Error(problem))
    },
    onEnd: how => fail(new Error(`The process that reads the reports ${how}.`)),
  })
  send({ plan })
  const read = (wanted: WantedReports) =>
    Promise.race([
      failed,
      new Promise<ReportedRows[]>(resolve => send({ id: answers.push(resolve) - 1, wanted })),
    ])
  return { read, end }
}
