import { tillName } from '#shared/backups/awaited'
import type { LeftOpen } from '#shared/backups/left-open'
import { useMissing } from './missing'

/** The tills and decisions that the venue is still waiting for. */
export function useUndecided(): Pick<LeftOpen, 'tills' | 'sales' | 'conflicts'> {
  const { tills, sales, conflicts } = useMissing()
  return { tills: tills.map(tillName), sales: sales.map(({ number }) => number), conflicts: conflicts.length }
}
