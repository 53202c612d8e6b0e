/** How long a closing window waits until its basket is put aside. The cluster may be silent. */
export const leavingMs = 2_000
