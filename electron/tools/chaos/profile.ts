/** The conditions for a run to count. */
export const wholeRun = {
  leastMs: 60_000,
  leastFaults: 12,
  mostMs: 20 * 60_000,
  leastAmbiguous: 10,
  leastMet: 0.3,
} as const

/** A run with restores goes on as soon as enough has happened, however little time that took. */
export const restoreRun = { ...wholeRun, restores: ['all tills on', 'one till away'] } as const

/** The settings of a run of the full campaign. Each seed runs once on three nodes and once on five. */
export const fullRun = {
  ...wholeRun,
  orders: 250,
  terminals: 8,
  mostMs: 3 * 60_000,
  mostMsPerOrder: 400,
} as const

/** The conditions for the full campaign to count. */
export const fullChaosTest = { seeds: 20, leastAmbiguous: 200 } as const
