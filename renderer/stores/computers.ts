import { create } from 'zustand'
import type { Topology } from '#shared/computers/topology'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** The page that repairs a standstill is open, before or after a manager's password. */
type Repair = 'locked' | 'unlocked' | null

// For this tab, since a change of language reloads the page.
const storageName = 'ticketcd.repair'

/** The venue's computers, known also while nobody is signed in and before the till has started. */
export const useComputers = create<{ topology?: Topology; repair: Repair }>(() => ({
  repair: JSON.parse(sessionStorage.getItem(storageName) ?? 'null'),
}))

export function setRepair(repair: Repair): void {
  sessionStorage.setItem(storageName, JSON.stringify(repair))
  useComputers.setState({ repair })
}

export const followComputers = (): (() => void) =>
  followStates(
    signal => terminal.standstill.topology(undefined, { signal }),
    topology => {
      useComputers.setState({ topology })
      if (!topology.stop && useComputers.getState().repair) setRepair(null)
    },
  )
