import { create } from 'zustand'
import type { LeftOrder } from '#shared/audience/staff-contract'
import { terminal } from '../transport'
import { allOf } from './follow-feed'
import { followStates } from './follow-states'

/** The orders that the kiosks have referred to the counter. */
export const useLeftOrders = create<{ orders: LeftOrder[] }>(() => ({ orders: [] }))

/** @returns a function that unsubscribes */
export const followLeftOrders = (): (() => void) =>
  allOf([
    followStates(signal => terminal.audienceDesk.left(undefined, { signal }), useLeftOrders.setState),
    () => useLeftOrders.setState({ orders: [] }),
  ])
