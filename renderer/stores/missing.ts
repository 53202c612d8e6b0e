import { create } from 'zustand'
import type { MissingSales } from '#shared/backups/lost-sale'
import type { Lock } from '#shared/backups/recovery'
import { terminal } from '../transport'
import { followStates } from './follow-states'

const nothing: MissingSales = { sales: [], conflicts: [], locks: [], tills: [] }

/** The sales that the cluster has lost, and the tills whose sales may also be missing. */
export const useMissing = create<MissingSales>(() => nothing)

/** Whether a restore has locked this order, code or drawer. Settlements share a single lock, so they need no id. */
export const useIsLocked = (kind: Lock['kind'], id: string | number = ''): boolean =>
  useMissing(({ locks }) =>
    locks.some(lock => lock.kind === kind && (typeof id === 'number' ? Number(lock.id) : lock.id) === id),
  )

export function followMissing(): () => void {
  const stop = followStates(
    signal => terminal.backups.missing(undefined, { signal }),
    now => useMissing.setState(now, true),
  )
  return () => {
    stop()
    useMissing.setState(nothing, true)
  }
}
