import { create } from 'zustand'
import type { CardDesk } from '#shared/cards/contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'
import { useTerminal } from './terminal'

/** The current activity and outstanding work of the card terminal that this till controls. */
export const useCardDesk = create<CardDesk>(() => ({ owed: [], unprinted: 0 }))

export const followCardDesk = () =>
  followInto(
    useCardDesk,
    signal => terminal.cardTerminal.desk({}, { signal }),
    desk => desk,
  )

/** Asks the terminal to stop a task. The task's outcome shows whether it was stopped. */
export const abortCardTask = (taskId: string) => void terminal.cardTerminal.abort({ taskId }).catch(() => {})

/** If this till controls its card terminal, it sends refunds automatically, and the cashier must not key them in by hand. */
export const drivesCards = (): boolean => useTerminal.getState().welcome?.cardDevice === 'driven'
