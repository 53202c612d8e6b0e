import type { MonkeyRecords } from './books'
import type { CounterState } from './desk'
import type { Glance } from './glance'
import type { MonkeyInput } from './press'

/** A till at one moment: its screen, the `CounterState` derived from the screen, and the cluster's data. */
export interface MonkeySnapshot {
  address: string
  glance: Glance
  desk: CounterState
  books: MonkeyRecords
}

export interface MonkeyTransition {
  before: MonkeySnapshot
  now: MonkeySnapshot
  /** The presses between `before` and `now`. */
  presses: readonly MonkeyInput[]
  /** The state that the screen led the cashier to expect after these presses. Undefined if it cannot be predicted. */
  promised: CounterState | undefined
  /** A node died recently, so the till may report cluster trouble. */
  isShaken: boolean
}
