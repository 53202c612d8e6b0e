import type { Log } from '../../../platform/logging/log'
import { createAsideFeed, type ParkedBasketFeed } from './aside-feed'
import { createExtending, type Extending } from './extending'
import { takeLeftovers } from './leftovers'
import { createPassingOn, type PassingOn } from './passing-on'
import { createRelocations, type RelocationOptions } from './relocating'
import { type BasketSupervision, createSupervision } from './supervision'

/** Basket operations other than holding places and selling them. */
export interface BasketService extends Extending, PassingOn, BasketSupervision, ParkedBasketFeed {
  /** Releases or keeps the baskets from this terminal's previous run. Call it once, before anything is sold. */
  takeLeftovers(): Promise<void>
}

export function createBaskets(
  options: RelocationOptions & { log: Log; holdTtlMs: () => number },
): BasketService {
  const relocations = createRelocations(options)
  return {
    ...createExtending({ ...options, relocations }),
    ...createPassingOn({ ...options, relocations }),
    ...createSupervision({ ...options, relocations }),
    ...createAsideFeed(options),
    takeLeftovers: () => takeLeftovers(options),
  }
}
