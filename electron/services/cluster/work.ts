import type { BackupTask } from '#shared/backups/contract'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { ClusterTask, TaskState, TaskStep } from '#shared/cluster/contract'
import type { HealthWatch } from '../../cluster/etcd/health'
import type { LocalCluster } from '../../cluster/etcd/local'
import type { Connection } from '../../cluster/etcd/model'
import type { Home } from '../../terminal/home'

export interface WorkOptions {
  connection: Connection
  health: HealthWatch
  home: Pick<Home, 'runBy' | 'nodeAgent' | 'plannedPauseUntil'> & {
    readonly nodes?: LocalCluster | undefined
  }
  backups?(): { task?: Pick<BackupTask, 'step'> | undefined }
  /** Whether this till can sell, as shown on its screens. */
  status?(): Pick<TerminalStatus, 'phase' | 'since'>
  /** How long a node is down in a drill. */
  drillMs?: number
  /** Receives the pauses that a drill measures, as they end. */
  onPause?: (ms: number) => void
}

/**
 * Runs a task and reports each step. `calledOff` aborts any wait for manual action.
 * @returns the task's measurements, if any
 */
export type ClusterTaskRunner = (
  step: (step: TaskStep) => void,
  calledOff: AbortSignal,
) => Promise<Pick<TaskState, 'pauseMs' | 'room'>>

export type TaskOf<Name extends ClusterTask['task']> = Extract<ClusterTask, { task: Name }>
