import { create } from 'zustand'
import type { Topology } from '#shared/computers/topology'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** Whether the outage repair page is open and, if so, whether a manager's password has unlocked it. */
type Repair = 'locked' | 'unlocked' | null

// Kept in session storage, because changing the language reloads the page.
const storageName = 'ticketcd.repair'

/** The venue's topology. Available even when no user is signed in, and before the till has started. */
export const useComputers = create<{ topology?: Topology; repair: Repair }>(() => ({
  repair: JSON.parse(sessionStorage.getItem(storageName) ?? 'null'),
}))

export function setRepair(repair: Repair): void {
  sessionStorage.setItem(storageName, JSON.stringify(repair))
  useComputers.setState({ repair })
}

/** @returns a function that gives the name of a till's computer, or the till's id if the computer is unknown */
export function useComputerName(): (terminalId: string) => string {
  const computers = useComputers(({ topology }) => topology?.computers)
  return terminalId => computers?.find(({ till }) => till === terminalId)?.name ?? terminalId
}

export const followComputers = (): (() => void) =>
  followStates(
    signal => terminal.standstill.topology(undefined, { signal }),
    topology => {
      useComputers.setState({ topology })
      if (!topology.stop && useComputers.getState().repair) setRepair(null)
    },
  )
