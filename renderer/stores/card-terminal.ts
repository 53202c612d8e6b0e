import { create } from 'zustand'
import type { CardDesk } from '#shared/cards/contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'
import { useTerminal } from './terminal'

/** What the card terminal that this till drives is doing, and what is left to do. */
export const useCardDesk = create<CardDesk>(() => ({ owed: [], unprinted: 0 }))

export const followCardDesk = () =>
  followInto(
    useCardDesk,
    signal => terminal.cardTerminal.desk({}, { signal }),
    desk => desk,
  )

/** Asks the terminal to stop a task. The task's outcome shows whether it did. */
export const abortCardTask = (taskId: string) => void terminal.cardTerminal.abort({ taskId }).catch(() => {})

/** Whether this till drives its card terminal. It then sends money back itself, and nobody must key that in. */
export const drivesCards = (): boolean => useTerminal.getState().welcome?.cardDevice === 'driven'
