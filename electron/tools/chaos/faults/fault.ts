import type { Random } from '../../../services/demo/venue/random'
import type { ChaosCluster } from '../cluster'
import type { Observer } from '../observer'
import type { ChaosTerminal } from '../terminals'

/** What a fault works on. */
export interface ChaosEnvironment {
  cluster: ChaosCluster
  terminals: readonly ChaosTerminal[]
  observer: Observer
  random: Random
  /** Records that the fault strikes now; until then the fault only prepares. */
  strike(): void
}

/** A fault, which is healed again when `run` resolves. */
export interface ChaosFault {
  name: string
  run(arena: ChaosEnvironment): Promise<void>
}
