import type { RunningNodeAgent } from './run'

/** The commands that a follower process can send to a node agent. */
export type AgentCommands = RunningNodeAgent['orders'] & {
  /** Keeps the node agent running without followers, as long as its computer stores data. */
  stay(): void
  /** The caller is about to disconnect. @returns whether the node agent will exit as a result */
  leave(): boolean
  end(): void
}
