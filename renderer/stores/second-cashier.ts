import { create } from 'zustand'
import type { SecondCashierState } from '#shared/demo/contract'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** The demo's second cashier, followed while her switch is shown. */
export const useSecondCashier = create<SecondCashierState | undefined>(() => undefined)

/** @param eventInView she sells this event more often than others */
export const followSecondCashier = (eventInView: string | undefined): (() => void) =>
  followStates(
    signal => terminal.secondCashier.state({ eventInView }, { signal }),
    state => useSecondCashier.setState(state, true),
  )

/** @throws a `CallFailure` */
export async function turnSecondCashier(isOn: boolean): Promise<void> {
  await terminal.secondCashier.turn({ isOn })
}
