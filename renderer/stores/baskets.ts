import { create } from 'zustand'
import { shallow } from 'zustand/shallow'
import type { Basket, CutShort, SaleReceipt } from '#shared/contract/selling'
import type { Order } from '#shared/domain/order'
import { terminal } from '../transport'
import { followInto } from './follow-states'

/** A basket with its deadline on this page's own monotonic clock (`performance.now()`, milliseconds). */
export interface OpenBasket extends Basket {
  deadlineAt: number
}

/** This terminal's open baskets, in every one of its windows. */
export interface BasketsState {
  known: boolean
  byId: ReadonlyMap<string, OpenBasket>
  /** Sales that were found done when the terminal started again, until the next one is made. */
  recovered: readonly SaleReceipt[]
  /** What else it had stopped in the middle of, until a cashier has read it. */
  cutShort: readonly CutShort[]
  /** Orders that wait for a device's last word, whichever window began them. */
  paying: readonly Order[]
}

const noBaskets: BasketsState = { known: false, byId: new Map(), recovered: [], cutShort: [], paying: [] }

export const useBaskets = create<BasketsState>(() => noBaskets)

export const followBaskets = () =>
  followInto(
    useBaskets,
    signal => terminal.selling.baskets({}, { signal }),
    ({ baskets, ...rest }, { byId }) => ({
      ...rest,
      known: true,
      byId: basketsById(baskets, performance.now(), byId),
    }),
  )

/**
 * `baskets` as they came at `now`, by id. A ticket that is as it was `before` stays the same object: a long basket is told
 * whole at every click, and only what is new in it is drawn.
 */
export function basketsById(
  baskets: readonly Basket[],
  now: number,
  before: BasketsState['byId'],
): ReadonlyMap<string, OpenBasket> {
  return new Map(
    baskets.map(basket => {
      const known = before.get(basket.basketId)?.lines ?? []
      const lines = basket.lines.map((line, n) => (shallow(known[n], line) ? (known[n] ?? line) : line))
      return [basket.basketId, { ...basket, lines, deadlineAt: now + basket.deadlineInMs }]
    }),
  )
}
