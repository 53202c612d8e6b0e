import { create } from 'zustand'
import type { MissingSales } from '#shared/backups/lost-sale'
import { terminal } from '../transport'
import { followStates } from './follow-states'

const nothing: MissingSales = { sales: [], conflicts: [], locks: [], tills: [] }

/** The sales that the cluster has forgotten, and the tills whose sales may also be missing. */
export const useMissing = create<MissingSales>(() => nothing)

export function followMissing(): () => void {
  const stop = followStates(
    signal => terminal.backups.missing(undefined, { signal }),
    now => useMissing.setState(now),
  )
  return () => {
    stop()
    useMissing.setState(nothing)
  }
}
