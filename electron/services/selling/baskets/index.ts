import type { Log } from '../../../logging/log'
import { type AsideFeed, createAsideFeed } from './aside-feed'
import { createExtending, type Extending } from './extending'
import { takeLeftovers } from './leftovers'
import { createMoves, type MovesOptions } from './moving'
import { createPassingOn, type PassingOn } from './passing-on'
import { createSupervision, type Supervision } from './supervision'

/** What happens to baskets beside taking places into them and selling them. */
export interface Baskets extends Extending, PassingOn, Supervision, AsideFeed {
  /** Frees or keeps the baskets of this terminal's earlier run. Call it once, before anything is sold. */
  takeLeftovers(): Promise<void>
}

export function createBaskets(options: MovesOptions & { log: Log; holdTtlMs: () => number }): Baskets {
  const moves = createMoves(options)
  return {
    ...createExtending({ ...options, moves }),
    ...createPassingOn({ ...options, moves }),
    ...createSupervision({ ...options, moves }),
    ...createAsideFeed(options),
    takeLeftovers: () => takeLeftovers(options),
  }
}
