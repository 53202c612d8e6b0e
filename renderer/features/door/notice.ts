import { useEffect } from 'react'
import { create } from 'zustand'
import type { DoorNotice } from '#shared/door/contract'
import { followStates } from '../../stores/follow-states'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'

export const doorPath = '/door'

/** Long enough for a normal start-up to finish. A normal start-up should not offer the door screen or wait for the door's list. */
const slowStartMs = 4_000

export const useNotice = create<DoorNotice>(() => ({ isOffered: false, admitsSalesTo: [] }))

/** The status of this till's door, as shown on other screens. */
export function useFollowedNotice(): DoorNotice {
  const isUp = useTerminal(({ welcome }) => welcome !== undefined)
  useEffect(() => {
    let stop = () => clearTimeout(timer)
    const follow = () => {
      stop = followStates(
        signal => terminal.door.notice(undefined, { signal }),
        notice => useNotice.setState(notice),
      )
    }
    const timer = setTimeout(follow, isUp ? 0 : slowStartMs)
    return () => stop()
  }, [isUp])
  return useNotice()
}
