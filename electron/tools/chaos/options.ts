/** With `one till away`, the only till that has the latest changes is offline. It returns after the others have sold more. */
export type Restore = 'all tills on' | 'one till away'

/** The size, duration, faults and operations of a chaos test. */
export interface ChaosOptions {
  /** The minimum number of orders to create. */
  orders: number
  /** A single node is enough only if no node faults are injected. */
  nodes: 1 | 3 | 5
  terminals: number
  seed: number
  mutant?: string | undefined
  /** The commit of another release, to run on every second terminal. */
  beside?: string | undefined
  /** If set, the run's faults are these restores of the same backup, performed in order. */
  restores?: readonly Restore[] | undefined
  /** The run's minimum duration and minimum number of faults. */
  leastMs: number
  leastFaults: number
  /** The run ends after this time, regardless of progress. */
  mostMs: number
  leastAmbiguous: number
  /** The minimum proportion of faults that must hit an operation in progress. */
  leastMet: number
  /** Limits the run to the faults with these names. Default: all. */
  faults?: readonly string[] | undefined
  /** Limits the run to the operations with these names. Default: all. */
  operations?: readonly string[] | undefined
  /** A cashier's mean pause between operations. The default spreads `orders` over `leastMs`. */
  thinkMs?: number | undefined
  /** The number of cashiers per terminal. */
  windows?: number | undefined
  onProgress?(sentence: string): void
  signal?: AbortSignal | undefined
}
