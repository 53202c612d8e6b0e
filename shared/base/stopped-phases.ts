import type { TerminalStatus } from './system-contract'

/** The phases in which no sale is confirmed. */
export const stoppedPhases: readonly TerminalStatus['phase'][] = [
  'kept-out',
  'no-quorum',
  'full',
  'corrupt',
  'refused',
  'disk-full',
  'disk-failed',
  'recovering',
]

export type DiskPhase = 'disk-full' | 'disk-failed'

/** Whether the till is stopped by its own disk rather than by the cluster. */
export const isDiskPhase = (phase: TerminalStatus['phase'] | undefined): phase is DiskPhase =>
  phase === 'disk-full' || phase === 'disk-failed'
