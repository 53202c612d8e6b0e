import type { CodePurpose } from '#shared/accounts/code'
import { accountPath, eventPath } from '#shared/audience/links'

export type KioskView =
  | { is: 'programme' | 'collect' | 'account' }
  | { is: 'event'; eventId: string }
  /** Signing in, on the way back to an event. */
  | { is: 'sign-in'; eventId: string }
  /**
   * Typing a mailed code. As a view it is in the browser's history, so a phone that reloads comes back to it. `name` was
   * typed for a new account, and `backTo` is the id of the event that the guest came from.
   */
  | { is: 'code'; purpose: CodePurpose; email: string; name?: string; backTo?: string | undefined }

export function pathOf(view: KioskView): string {
  if ('eventId' in view) return eventPath(view.eventId)
  return view.is === 'account' ? accountPath : '/'
}

/** What this entry of the browser's history showed before, or else what its link asks for. */
export function addressedView(): KioskView | undefined {
  if (history.state) return history.state
  const asked = new URLSearchParams(location.search)
  const eventId = asked.get('event')
  if (eventId) return { is: 'event', eventId }
  return asked.has('account') ? { is: 'account' } : undefined
}
