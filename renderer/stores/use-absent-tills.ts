import { useDrawers } from './drawers'
import { useMissing } from './missing'

/** The tills whose sales may have been lost in a restore, temporarily or permanently. May contain duplicates. */
export function useAbsentTills(): { terminalId: string; name: string }[] {
  const { lostTills = [], skippedPapers = [] } = useDrawers() ?? {}
  return [...lostTills, ...skippedPapers, ...useMissing(({ tills }) => tills)]
}
