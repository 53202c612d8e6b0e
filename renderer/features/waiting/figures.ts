import { create } from 'zustand'
import type { ListFigures } from '#shared/waiting/contract'
import { allOf } from '../../stores/follow-feed'
import { followStates } from '../../stores/follow-states'
import { terminal } from '../../transport'

/** The figures for every waiting list, once loaded. */
export const useFigures = create<{ lists?: ListFigures[] }>(() => ({}))

/** Whether the counter should show a notice for a list. */
export const needsNotice = ({ toCall, toCallOut = 0, bypass }: ListFigures): boolean =>
  toCall + toCallOut > 0 || bypass !== undefined

/** @returns a function that unsubscribes */
export const followFigures = (): (() => void) =>
  allOf([
    followStates(signal => terminal.waiting.figures(undefined, { signal }), useFigures.setState),
    () => useFigures.setState({}, true),
  ])
