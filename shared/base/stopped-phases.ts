import type { TerminalStatus } from './system-contract'

/** The phases in which no sale is confirmed. */
export const stoppedPhases: readonly TerminalStatus['phase'][] = [
  'kept-out',
  'no-quorum',
  'full',
  'corrupt',
  'refused',
]
