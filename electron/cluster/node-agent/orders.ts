import type { RunningNodeAgent } from './run'

/** What a process that follows a keeper can tell it. */
export type Orders = RunningNodeAgent['orders'] & {
  /** It goes on without followers, as long as its computer keeps data. */
  stay(): void
  /** The caller is about to go. @returns whether the keeper ends therefore */
  leave(): boolean
  end(): void
}
