import type { ChaosWindow } from '../window'
import type { OrderWriter } from './order-writers'

/** Something a cashier does. To add an operation, put it in a table and give each of its attempts a `Subject`. */
export interface ChaosOperation {
  name: string
  /** The procedures whose write to an order this operation makes. The model test runs every operation that has any. */
  writes?: OrderWriter[]
  /** The chaos tests whose checkers cannot judge this operation: those with restores, or all of them. */
  notIn?: 'restores' | 'chaos'
  /** The operation is possible only in a venue that uses Stripe. */
  isForStripe?: true
  /** How often the operation is chosen, relative to the others that are currently possible. */
  weight: number
  /** Whether the operation is possible now. */
  can?(window: ChaosWindow): boolean
  run(window: ChaosWindow): Promise<void>
}
