import { create } from 'zustand'
import { useTill } from '../../../sale/page-till'
import { isTillInUse } from '../../../sale/till-store'

/** The last sale, while its cash is being corrected. The correction form replaces the sale's strip. */
export const useCorrecting = create<{ orderId: string | undefined }>(() => ({ orderId: undefined }))

/** Opens the cash correction form for the last sale. Pass undefined to close it. */
export function correctCash(orderId: string | undefined): void {
  useCorrecting.setState({ orderId })
}

// Close the form when the next sale starts, so that Enter goes to that sale.
useTill.subscribe((now, before) => {
  if (isTillInUse(now) && !isTillInUse(before)) correctCash(undefined)
})
