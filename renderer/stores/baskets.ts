import { create } from 'zustand'
import { shallow } from 'zustand/shallow'
import type { Order } from '#shared/orders/order'
import type { Basket, CutShort, SaleReceipt } from '#shared/selling/contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'

/** A basket with its deadline on this page's own monotonic clock (`performance.now()`, milliseconds). */
export interface DisplayedBasket extends Basket {
  deadlineAt: number
}

/** This terminal's open baskets, across all its windows. */
export interface BasketsState {
  known: boolean
  byId: ReadonlyMap<string, DisplayedBasket>
  /** Completed sales that the terminal recovered when it restarted. Listed until the next sale. */
  recovered: readonly SaleReceipt[]
  /** Other sales and steps that were interrupted when the terminal stopped. Listed until a cashier has read about them. */
  cutShort: readonly CutShort[]
  /** Orders awaiting a card device's result, whichever window started them. */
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
 * Indexes `baskets` by id. `now` is the time at which they were received. Unchanged tickets reuse their objects from
 * `before`, because the feed sends the whole basket on every click and only changed lines should re-render.
 */
export function basketsById(
  baskets: readonly Basket[],
  now: number,
  before: BasketsState['byId'],
): ReadonlyMap<string, DisplayedBasket> {
  return new Map(
    baskets.map(basket => {
      const known = before.get(basket.basketId)?.lines ?? []
      const lines = basket.lines.map((line, n) => (shallow(known[n], line) ? (known[n] ?? line) : line))
      return [basket.basketId, { ...basket, lines, deadlineAt: now + basket.deadlineInMs }]
    }),
  )
}
