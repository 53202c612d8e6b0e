import { useDrawers } from './drawers'
import { useMissing } from './missing'

/** The tills whose sales a restore may have lost, for now or for good. One may come twice. */
export function useAbsentTills(): { terminalId: string; name: string }[] {
  const { lostTills = [], skippedPapers = [] } = useDrawers() ?? {}
  return [...lostTills, ...skippedPapers, ...useMissing(({ tills }) => tills)]
}
