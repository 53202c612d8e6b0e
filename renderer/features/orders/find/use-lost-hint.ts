import { tillName } from '#shared/backups/awaited'
import { useAbsentTills } from '../../../stores/use-absent-tills'
import { leftOpenText } from '../../../ui/text/later'

const giftCodeLike = /^\w{4}(-\w{4}){2}$/

/** What to say of a number, a gift card or a scanned ticket that is not found, if a restore may have lost its order. */
export function useLostHint(text: string, isScanned = false): string | undefined {
  const namesNoTill = isScanned || giftCodeLike.test(text)
  const absent = useAbsentTills().filter(
    ({ terminalId }) => namesNoTill || text.toUpperCase().startsWith(`${terminalId}-`),
  )
  return absent.length > 0 ? leftOpenText.lostOrder([...new Set(absent.map(tillName))]) : undefined
}
