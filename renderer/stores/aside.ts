import { create } from 'zustand'
import type { BasketSummary } from '#shared/selling/baskets-contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'

/** The baskets parked at any till, oldest first. `openUntil` is their deadline. */
export const useAside = create<{ baskets: readonly BasketSummary[] }>(() => ({ baskets: [] }))

export const followAside = () =>
  followInto(
    useAside,
    signal => terminal.baskets.aside({}, { signal }),
    ({ baskets }) => ({
      baskets: baskets.toSorted((one, other) => one.openedAt.localeCompare(other.openedAt)),
    }),
  )
