import type { RunBy } from '#shared/cluster/run-by'
import type { HealthWatch } from '../cluster/health'
import type { RestartableCluster } from '../cluster/local'
import type { StatusBoard } from './status'

/** What the application hands to the counter, and to no training or hosted terminal. */
export interface Computer {
  dataDir: string
  version: string
  /** The nodes, if this application runs them. */
  nodes: RestartableCluster | undefined
  runBy: RunBy
  health: HealthWatch
  status: StatusBoard
  /** An empty cluster is to be filled with the demonstration house. */
  fillsDemo: boolean
  /** Ends the application, so that the installed command starts the newest version. */
  restart(): void
  /** Ends the terminal and its nodes, and starts them again in this process. Returns at once. */
  startAgain(): void
}
