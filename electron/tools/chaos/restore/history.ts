import type { ChaosAttempt, HistoryStep } from '../history'
import type { Restore } from '../options'

/** The cluster from one start to the next restore. */
export interface Age {
  /** Undefined for the first age. */
  after: Restore | undefined
  /** The first one has all keys that the cluster began with. */
  steps: HistoryStep[]
  /** When its nodes had stopped (`bench/clock`). */
  endedAt: number
}

/** A call that orders a ticket. Its payment's reference is its `Idempotency-Key`, so each order names its call. */
export interface ShopCall {
  idempotencyKey: string
  /** The orders that its repetitions were answered with. */
  orderIds: Set<string>
}

/** An email that arrived. Its key names the reader and the cause, so a restore does not change it. */
export interface ChaosMail {
  key: string
  at: number
}

/** Everything that the checker of restores looks at. */
export interface RestoreHistory {
  ages: readonly Age[]
  attempts: readonly ChaosAttempt[]
  calls: readonly ShopCall[]
  /** How often the API served a key after it was revoked. */
  servedRevoked: number
  mails: readonly ChaosMail[]
  /** When all tills were killed but the one that is away at the next restore. */
  leftAloneAt: readonly number[]
  /** The text of each till's journals at the end. */
  journals: ReadonlyMap<string, string>
}
