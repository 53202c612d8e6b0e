import type { HealthWatch } from '../cluster/etcd/health'
import type { NodeAgent } from '../cluster/node-agent'
import type { Home } from './home'
import type { StatusBoard } from './status'

/** What the application hands to the counter, and to no training or hosted terminal. */
export interface Computer {
  dataDir: string
  version: string
  home: Home
  /** Makes the venue's computers the cluster, beginning with this one, which runs the nodes. */
  share(by: string): Promise<NodeAgent>
  /** Leaves this computer's nodes for the same venue on another computer, and starts the terminal again. */
  stepDown(code: string): Promise<void>
  /** Its pages are the kiosk. */
  isInFoyer: boolean
  health: HealthWatch
  status: StatusBoard
  /** An empty cluster is to be filled with the demo venue. */
  fillsDemo: boolean
  /** Ends the application, so that the installed command starts the newest version. */
  restart(): void
  /** Ends the terminal and its nodes, and starts them again in this process. Returns at once. */
  startAgain(): void
}
