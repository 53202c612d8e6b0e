import { notify, useNotice } from '../../../sale/page-till'
import { counterText } from '../../../ui/text'
import { clearDigits } from '../desk'
import type { ExplainedNeed } from './needs'

/** Tells the cashier which precondition a key or button lacks. */
export function sayWhyNot(need: ExplainedNeed): void {
  const { notice } = useNotice.getState()
  const why = counterText.keyNeeds[need]
  // Digits typed before a rejected price key must not be taken as cash.
  if (need === 'answer') clearDigits()
  // Keep any pending prompt on the screen.
  const isQuestion = notice?.remedy !== undefined || notice?.others !== undefined
  notify(isQuestion ? { ...notice, next: why } : { tone: 'warn', what: why, next: '' })
}
