import type { Random } from '../../../services/demo/venue/random'
import type { ChaosCluster } from '../cluster'
import type { Observer } from '../observer'
import type { ChaosTerminal } from '../terminals'

/** The environment that a fault acts on. */
export interface ChaosEnvironment {
  cluster: ChaosCluster
  terminals: readonly ChaosTerminal[]
  observer: Observer
  random: Random
  /** Records that the fault takes effect now. Everything before this call is preparation. */
  strike(): void
}

/** A fault, which has healed by the time `run` resolves. */
export interface ChaosFault {
  name: string
  run(arena: ChaosEnvironment): Promise<void>
}
