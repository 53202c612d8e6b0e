import { currentBill, notify } from '../../../sale/page-till'
import { unmetNotice } from '../../../sale/rules/notices'

/** Whether the basket meets the minimum ticket counts of all its prices. If not, shows a notice of what is missing. */
export function checkTerms(): boolean {
  const { unmet } = currentBill()
  if (unmet) notify(unmetNotice(unmet))
  return !unmet
}
