import type { ChaosWindow } from '../window'

/** Something a cashier does. To add an operation, put it in a table and give each of its attempts a `Subject`. */
export interface ChaosOperation {
  name: string
  /** Its frequency relative to the other operations that are possible now. */
  weight: number
  /** Whether the operation is possible now. */
  can?(window: ChaosWindow): boolean
  run(window: ChaosWindow): Promise<void>
}
