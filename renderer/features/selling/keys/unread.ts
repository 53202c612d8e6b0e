import { currentBill, notify, useNotice } from '../../../sale/page-till'
import { notHeld } from '../../../sale/rules/notices'
import { isMessageUnread, noteMessage } from '../../../ui/stray-enter'
import { counterText } from '../../../ui/text'
import { clearDigits } from '../desk'
import { lettingGo } from '../letting-go'

/* A cashier who types ahead has not read the notice that the cluster's answer brings, however quickly it arrives. */

/** Tracks unread notices until the returned function is called. Further tickets do not dismiss an unread refusal. */
export const followUnread = (): (() => void) =>
  useNotice.subscribe(({ notice }, { notice: before }) => {
    // The offer to refill an emptied basket is expected.
    if (notice && !lettingGo()) noteMessage()
    // Missing wheelchair spaces and stopped sales have their own follow-up notices.
    if (!notice && before?.stopsEnter && !before.lacking && !before.isOfStop && isMessageUnread())
      notify(notHeld({ what: before.what, next: counterText.notAllAdded }))
  })

/** Tells the cashier that keys typed ahead had no effect. The notice that stopped them stays, with its offers. */
export function sayKeysIgnored(): void {
  // With nothing to pay, the cash that was typed would become the next customer's quantity.
  if (currentBill().itemCount === 0) clearDigits()
  const { notice } = useNotice.getState()
  const { what, next, besides } = counterText.keysForgotten
  if (!notice) notify({ tone: 'warn', what, next })
  else if (notice.what !== what && !notice.next.includes(besides))
    notify({ ...notice, next: `${besides} ${notice.next}` })
}
