/* Navigation between sign-in, the emailed code screen and the page that the customer came from. */

import type { CustomerProfile } from '#shared/audience/contract'
import { knownLanguage } from '#shared/base/language'
import { isRefusal } from '#shared/contract/refusals'
import type { KioskView } from '../state/address'
import { boxOffice, go, showIn, tellFailure, useVisit, useWindow } from '../state/visit'

export type CodeView = Extract<KioskView, { is: 'code' }>
type CodePrompt = Omit<CodeView, 'is' | 'backTo'>

function eventBehind(): string | undefined {
  const { view, basket } = useVisit.getState()
  if (view.is === 'code') return view.backTo
  return 'eventId' in view ? view.eventId : basket?.lines.at(-1)?.eventId
}

/** Returns to the event that the customer came from or has in their basket. If there is none, opens their account. */
export function goBack(): void {
  const eventId = eventBehind()
  useVisit.setState({ chosenPassword: undefined })
  if (eventId) go({ is: 'event', eventId })
  else if (useVisit.getState().view.is === 'code') go({ is: 'account' })
}

/** Continues in the customer's language. */
export function greet({ language }: CustomerProfile): void {
  const own = knownLanguage(language)
  if (own) void showIn(own)
  goBack()
}

export const goToCode = (asked: CodePrompt): void => go({ is: 'code', ...asked, backTo: eventBehind() })

export const sendCode = ({ purpose, email }: CodePrompt, password?: string) =>
  purpose === 'address'
    ? boxOffice.sendAddressCode({ email, password })
    : boxOffice.sendPasswordCode({ email, language: useWindow.getState().language })

/**
 * Requests a code and shows the code field. The field appears even if it is too soon to send another code, since the
 * previous one is still valid.
 */
export async function askForCode(asked: CodePrompt, password?: string): Promise<void> {
  const { guests } = useWindow.getState()
  const pause = await sendCode(asked, password).then(
    () => undefined,
    (failure: unknown) => (isRefusal(failure, 'MAIL_CODE_PAUSED') ? failure : Promise.reject(failure)),
  )
  if (useWindow.getState().guests !== guests) return
  goToCode(asked)
  if (pause) tellFailure(pause)
}

export const confirmOwnAddress = ({ email = '' }: CustomerProfile) =>
  askForCode({ purpose: 'address', email }).catch(tellFailure)
