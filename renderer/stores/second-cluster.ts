import { create } from 'zustand'
import { useTerminal } from './terminal'

/** Another cluster of this venue that is running on the same network, if any. */
export const useSecondCluster = () => useTerminal(({ status }) => status?.secondCluster)

const useChoosing = create(() => false)
export const setChoosingCluster = (isOpen: boolean): void => useChoosing.setState(isOpen, true)

// The page must not reopen by itself the next time a second cluster appears.
useTerminal.subscribe(({ status }) => status?.secondCluster || setChoosingCluster(false))

/** Whether the choice between two clusters fills the window: somebody has opened it, or this till has stopped for it. */
export function useIsChoosingCluster(): boolean {
  const isStopped = useTerminal(({ status }) => status?.secondCluster?.isStopped)
  return useChoosing() || isStopped === true
}
