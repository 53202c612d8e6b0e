import { currentBill, notify } from '../../../sale/page-till'
import { unmetNotice } from '../../../sale/rules/notices'

/** Whether the basket has enough tickets for all its prices. If not, a notice says what is missing. */
export function checkTerms(): boolean {
  const { unmet } = currentBill()
  if (unmet) notify(unmetNotice(unmet))
  return !unmet
}
