/** How long a closing window waits for its basket to be parked. There is a limit because the cluster may not respond. */
export const leavingMs = 2_000
