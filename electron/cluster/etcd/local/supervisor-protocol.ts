import type { ProcessIdentity } from '../../../platform/os/processes'
import type { NodeNote } from './who-starts'

/**
 * The messages between the application and its supervisor, one JSON value per line. The application writes orders to
 * the supervisor's stdin, the plan first. When stdin closes, the supervisor ends everything, whether the application
 * closed it or was killed.
 */
export type SupervisorOrder =
  | { order: 'begin'; plan: SupervisorPlan }
  /** Starts a node, and again whenever it dies. */
  | { order: 'start'; node: NodePlan }
  /** Records a node's log position. The node is never restarted with less data. */
  | { order: 'note'; name: string; note: NodeNote }
  /** Kills a node and leaves it down. */
  | { order: 'stop'; name: string }

export interface SupervisorPlan {
  owner: ProcessIdentity
  /** Where the supervisor keeps the `ProcessRecord`. */
  recordPath: string
  nodes: NodePlan[]
}

export interface NodePlan {
  name: string
  command: string
  arguments: string[]
  dataPath: string
  /** The least that the node's data must contain; absent while it may start without data. */
  note?: NodeNote
  /** Where the node must answer over HTTP before the next one is started; without it they start side by side. */
  answersAt?: string
  /** The node's working directory, where it writes its logs. */
  folder: string
}

/** What happened to a node, as the supervisor saw it. */
export type NodeEvent =
  | { type: 'started'; name: string; pid: number }
  /** The node was not started because it lost some or all of its data. */
  | { type: 'data-lost'; name: string }
  | {
      type: 'exited'
      name: string
      exitCode: number | null
      signal: string | null
      /** Why the process could not be spawned, if it could not. */
      problem?: string
      /** Absent: it was told to stop, and stays down. */
      restartInMs?: number
    }

/** Which processes to end when a data folder is taken over from a supervisor that was itself killed. */
export interface ProcessRecord {
  /** The application, which must be gone before anyone may touch the others. */
  owner: ProcessIdentity
  supervisor: ProcessIdentity
  nodes: ProcessIdentity[]
}
