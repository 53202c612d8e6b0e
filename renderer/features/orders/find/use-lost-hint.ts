import { tillName } from '#shared/backups/awaited'
import { useDrawers } from '../../../stores/drawers'
import { useMissing } from '../../../stores/missing'
import { leftOpenText } from '../../../ui/text/later'

/** What to say of a number or a scanned ticket that is not found, if a restore may have lost its order. */
export function useLostHint(text: string, isScanned = false): string | undefined {
  const { lostTills = [], skippedPapers = [] } = useDrawers() ?? {}
  const awaited = useMissing(({ tills }) => tills)
  const absent = [...lostTills, ...skippedPapers, ...awaited].filter(
    ({ terminalId }) => isScanned || text.toUpperCase().startsWith(`${terminalId}-`),
  )
  return absent.length > 0 ? leftOpenText.lostOrder([...new Set(absent.map(tillName))]) : undefined
}
