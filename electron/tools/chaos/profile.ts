/** The minimum requirements for a valid run. */
export const wholeRun = {
  leastMs: 60_000,
  leastFaults: 12,
  mostMs: 20 * 60_000,
  leastAmbiguous: 10,
  leastMet: 0.3,
} as const

/** A run with restores has no minimum duration. It proceeds as soon as there has been enough activity. */
export const restoreRun = { ...wholeRun, restores: ['all tills on', 'one till away'] } as const

/** The settings for each run of the full chaos test. Each seed runs once on three nodes and once on five. */
export const fullRun = {
  ...wholeRun,
  orders: 250,
  terminals: 8,
  mostMs: 3 * 60_000,
  mostMsPerOrder: 400,
} as const

/** The minimum requirements for the full chaos test to be valid. */
export const fullChaosTest = { seeds: 20, leastAmbiguous: 200 } as const
