import { flushSync } from 'react-dom'
import { create } from 'zustand'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { currentBill, notify, useTill } from '../../../sale/page-till'
import { noticeOf } from '../../../sale/rules/notices'
import { terminal } from '../../../transport'
import { isCallFailure } from '../../../transport/failures'
import { keysWaitForForm } from '../../../ui/use-form-action'
import { lastPapers } from './documents'

/** The order that this page has emailed, or for which it is asking for an email address. */
export const useMailing = create<{ orderId?: string; isAsking?: boolean; isQueued?: boolean }>(() => ({}))

// Close the prompt when the next customer's first ticket is added.
useTill.subscribe(() => {
  if (useMailing.getState().isAsking && currentBill().itemCount > 0) useMailing.setState({ isAsking: false })
})

/** Focuses the form synchronously, so that the next keystrokes go into the address instead of running commands. */
const ask = (orderId: string, isQueued: boolean) =>
  flushSync(() => useMailing.setState({ orderId, isAsking: true, isQueued }))

/** Sends the last sale's documents to its buyer, or asks for an address. A second press asks for another address. */
export function mailLastPapers(): void {
  const orderId = lastPapers()?.orderId
  if (!orderId) return
  const before = useMailing.getState()
  if (before.orderId === orderId && before.isQueued) ask(orderId, true)
  else void keysWaitForForm(sendToBuyer(orderId))
}

async function sendToBuyer(orderId: string): Promise<boolean> {
  try {
    await terminal.mail.send({ operationId: newId(), orderId })
    useMailing.setState({ orderId, isAsking: false, isQueued: true })
    return true
  } catch (failure) {
    if (!isCallFailure(failure)) reportError(failure)
    const lacksAddress = isRefusal(failure, 'NO_MAIL_ADDRESS')
    if (lacksAddress) ask(orderId, false)
    else notify(noticeOf({ failure, lines: [] }))
    return lacksAddress
  }
}
