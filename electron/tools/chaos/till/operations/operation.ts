import type { ChaosWindow } from '../window'

/** Something a cashier does. To add an operation, put it in a table and give each of its attempts a `Subject`. */
export interface ChaosOperation {
  name: string
  /** How often the operation is chosen, relative to the others that are currently possible. */
  weight: number
  /** Whether the operation is possible now. */
  can?(window: ChaosWindow): boolean
  run(window: ChaosWindow): Promise<void>
}
