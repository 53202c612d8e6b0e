import { currentBill, notify } from '../../../till/page-till'
import { unmetNotice } from '../../../till/rules/notices'

/** Whether the basket has enough tickets for all its prices. If not, a notice says what is missing. */
export function checkTerms(): boolean {
  const { unmet } = currentBill()
  if (unmet) notify(unmetNotice(unmet))
  return !unmet
}
