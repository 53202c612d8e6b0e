/** With `one till away`, the only till that knows the last changes is off, and returns after the others have sold on. */
export type Restore = 'all tills on' | 'one till away'

/** What a campaign is made of: how large, how long, under which faults, with which operations. */
export interface ChaosOptions {
  /** How many orders are made at least. */
  orders: number
  /** One is enough only where no node fails. */
  nodes: 1 | 3 | 5
  terminals: number
  seed: number
  mutant?: string | undefined
  /** The commit of another release, which every second terminal runs. */
  beside?: string | undefined
  /** Makes it a run whose faults are these restores, one after another, of the same backup. */
  restores?: readonly Restore[] | undefined
  /** The run's minimum duration and minimum number of faults. */
  leastMs: number
  leastFaults: number
  /** The run ends after this time, however little was done. */
  mostMs: number
  leastAmbiguous: number
  /** The share of faults that must have met an operation under way. */
  leastMet: number
  /** Limits the run to the faults with these names. Default: all. */
  faults?: readonly string[] | undefined
  /** Limits the run to the operations with these names. Default: all. */
  operations?: readonly string[] | undefined
  /** A cashier's mean pause between two operations. The default spreads `orders` over `leastMs`. */
  thinkMs?: number | undefined
  /** Cashiers at each terminal. */
  windows?: number | undefined
  onProgress?(sentence: string): void
  signal?: AbortSignal | undefined
}
