import type { RunningNodeAgent } from './run'

/** What a process that follows a node agent can tell it. */
export type AgentCommands = RunningNodeAgent['orders'] & {
  /** It goes on without followers, as long as its computer keeps data. */
  stay(): void
  /** The caller is about to go. @returns whether the node agent ends therefore */
  leave(): boolean
  end(): void
}
