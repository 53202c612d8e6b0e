import { tillName } from '#shared/backups/awaited'
import { useAbsentTills } from '../../../stores/use-absent-tills'
import { leftOpenText } from '../../../ui/text/later'

const giftCodeLike = /^\w{4}(-\w{4}){2}$/

/** The hint shown when an order number, gift card or scanned ticket is not found and its order may have been lost in a restore. */
export function useLostHint(text: string, isScanned = false): string | undefined {
  const namesNoTill = isScanned || giftCodeLike.test(text)
  const absent = useAbsentTills().filter(
    ({ terminalId }) => namesNoTill || text.toUpperCase().startsWith(`${terminalId}-`),
  )
  return absent.length > 0 ? leftOpenText.lostOrder([...new Set(absent.map(tillName))]) : undefined
}
