/** How long a closing window waits for its basket to be parked, since the cluster may not respond. */
export const leavingMs = 2_000
