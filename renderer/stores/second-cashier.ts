import { create } from 'zustand'
import type { SecondCashierState } from '#shared/demo/contract'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** The state of the demo's second cashier, kept up to date while its toggle is on screen. */
export const useSecondCashier = create<SecondCashierState | undefined>(() => undefined)

/** @param eventInView the event that the second cashier sells most often */
export const followSecondCashier = (eventInView: string | undefined): (() => void) =>
  followStates(
    signal => terminal.secondCashier.state({ eventInView }, { signal }),
    state => useSecondCashier.setState(state, true),
  )

/** @throws a `CallFailure` */
export async function turnSecondCashier(isOn: boolean): Promise<void> {
  await terminal.secondCashier.turn({ isOn })
}
