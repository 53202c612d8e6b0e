import { isOddChange } from '#shared/drawers/plausible'
import { currentBill, notify, useApprovalRequest, useNotice, useTill } from '../../../sale/page-till'
import { unmetNotice } from '../../../sale/rules/notices'
import { asksPaperFirst, useDrawerQuestion } from '../../../stores/drawers'
import { sellingNow } from '../../../stores/use-selling'
import { confirmIfNeeded, remindOfPrompt } from '../../../ui/confirm-prompt'
import { commonText, formatMoney } from '../../../ui/text'
import { remindOfTyped } from '../basket/keeps-typed'
import { clearDigits } from '../desk'
import { sayWhyNot } from '../keys/why-not'

/** Asks the cashier to deal with an open prompt, or with text typed into a form. @returns whether there is either */
export const remindOfInput = (): boolean => remindOfPrompt() || remindOfTyped()

/**
 * Whether a payment, reservation, invoice or exchange may start at the counter. Every way to start one must ask this first.
 * None may start while a question is open, because whatever it asks about would be lost. The screen says what is missing.
 */
export function canTender(): boolean {
  const { itemCount, unmet } = currentBill()
  if (sellingNow().is !== 'possible' || useTill.getState().sale.step !== 'open' || itemCount === 0)
    return false
  if (remindOfInput()) return false
  const { isCount, stopsEnter, remedy } = useNotice.getState().notice ?? {}
  const isAsking =
    isCount ||
    (stopsEnter && remedy) ||
    useApprovalRequest.getState().asked ||
    useDrawerQuestion.getState().question
  if (isAsking) sayWhyNot('answer')
  else if (unmet) notify(unmetNotice(unmet))
  return !isAsking && !unmet && !asksPaperFirst()
}

/** Runs `pay`, but asks first if the change is implausibly large. */
export function confirmChange(changeMinor: number, currency: string, pay: () => unknown): void {
  const question =
    isOddChange(changeMinor, currency) && commonText.doubt.change(formatMoney(changeMinor, currency))
  confirmIfNeeded(question, pay, clearDigits, { isTypedOver: true })
}
