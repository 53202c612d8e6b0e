import type { ProcessIdentity } from '../../../platform/os/processes'
import type { NodeNote } from './who-starts'

/**
 * The messages between the application and its supervisor, one JSON value per line. The application writes orders to the
 * supervisor's stdin, starting with the plan. The supervisor stops everything when stdin closes, either because the
 * application closed it or because the application was killed.
 */
export type SupervisorOrder =
  | { order: 'begin'; plan: SupervisorPlan }
  /** Starts a node, and restarts it whenever it dies. */
  | { order: 'start'; node: NodePlan }
  /** Records a node's log position. The node is never restarted if its data is behind that position. */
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
  /** The minimum that the node's data must contain. Absent if the node is allowed to start without data. */
  note?: NodeNote
  /** A URL that must respond before the next node is started. If absent, the nodes start concurrently. */
  answersAt?: string
  /** The node's working directory, where it writes its logs. */
  folder: string
}

/** A node event, as observed by the supervisor. */
export type NodeEvent =
  | { type: 'started'; name: string; pid: number }
  /** The node was not started because it lost some or all of its data. */
  | { type: 'data-lost'; name: string }
  | {
      type: 'exited'
      name: string
      exitCode: number | null
      signal: string | null
      /** The error, if the process could not be spawned. */
      problem?: string
      /** Absent if the node was stopped on purpose and will stay down. */
      restartInMs?: number
    }

/** The processes to stop when taking over a data folder from a supervisor that was killed. */
export interface ProcessRecord {
  /** The application's process. While it is running, the other processes must be left alone. */
  owner: ProcessIdentity
  supervisor: ProcessIdentity
  nodes: ProcessIdentity[]
}
