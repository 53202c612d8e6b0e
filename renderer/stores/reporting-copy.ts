import { create } from 'zustand'
import type { WarehouseState } from '#shared/reports/contract'
import { terminal } from '../transport'
import { followStates } from './follow-states'

/** The state of this terminal's reporting copy, updated while reports are shown. The first request opens the copy. */
export const useReportingCopy = create<WarehouseState>(() => ({ phase: 'opening' }))

export function followReportingCopy(): () => void {
  const set = (state: WarehouseState) => useReportingCopy.setState(state, true)
  return followStates(signal => terminal.reports.state(undefined, { signal }), set)
}

/** Rebuilds the reporting copy from the cluster. @throws a `CallFailure` */
export async function rebuildReportingCopy(): Promise<void> {
  await terminal.reports.rebuild({})
  // The rebuild has started; the feed reports its progress.
  useReportingCopy.setState(state => (state.phase === 'failed' ? { phase: 'opening' } : state), true)
}
