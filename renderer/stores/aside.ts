import { create } from 'zustand'
import { isSamePlace } from '#shared/orders/order-rules'
import type { BasketSummary } from '#shared/selling/baskets-contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'

/** The baskets parked at any till, oldest first. `openUntil` is their deadline. */
export const useAside = create<{ baskets: readonly BasketSummary[] }>(() => ({ baskets: [] }))

/** The parked basket that has this place, if any. */
export const parkedWith = (place: Parameters<typeof isSamePlace>[0]): BasketSummary | undefined =>
  useAside.getState().baskets.find(({ held }) => held?.some(own => isSamePlace(own, place)))

export const followAside = () =>
  followInto(
    useAside,
    signal => terminal.baskets.aside({}, { signal }),
    ({ baskets }) => ({
      baskets: baskets.toSorted((one, other) => one.openedAt.localeCompare(other.openedAt)),
    }),
  )
