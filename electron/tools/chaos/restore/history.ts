import type { ChaosAttempt, HistoryStep } from '../history'
import type { Restore } from '../options'

/** One restore epoch: the life of the cluster from a start to the next restore. */
export interface Age {
  /** Undefined for the first epoch. */
  after: Restore | undefined
  /** The first step contains all the keys that the cluster started with. */
  steps: HistoryStep[]
  /** The time by which the epoch's nodes had stopped (see `bench/clock`). */
  endedAt: number
}

/** An API call that orders a ticket. Its `Idempotency-Key` is also the payment reference, which links the order to the call. */
export interface ShopCall {
  idempotencyKey: string
  /** The ids of the orders returned when the call was repeated. */
  orderIds: Set<string>
  /** When the call was last sent and confirmed. */
  confirmedAt?: number
}

/** A delivered email. Its key identifies the recipient and the reason, so it is stable across a restore. */
export interface ChaosMail {
  key: string
  at: number
}

/** The input to the restore checker. */
export interface RestoreHistory {
  ages: readonly Age[]
  attempts: readonly ChaosAttempt[]
  calls: readonly ShopCall[]
  /** The number of times the API accepted a revoked key. */
  servedRevoked: number
  mails: readonly ChaosMail[]
  /** The times at which every till was killed, except the one that will be offline during the next restore. */
  leftAloneAt: readonly number[]
  /** The final contents of each till's journals. */
  journals: ReadonlyMap<string, string>
}
