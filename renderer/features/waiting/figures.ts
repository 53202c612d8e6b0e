import { create } from 'zustand'
import type { ListFigures } from '#shared/waiting/contract'
import { allOf } from '../../stores/follow-feed'
import { followStates } from '../../stores/follow-states'
import { terminal } from '../../transport'

/** The figures of every waiting list, once they are known. */
export const useFigures = create<{ lists?: ListFigures[] }>(() => ({}))

/** @returns a function that stops following */
export const followFigures = (): (() => void) =>
  allOf([
    followStates(signal => terminal.waiting.figures(undefined, { signal }), useFigures.setState),
    () => useFigures.setState({}, true),
  ])
