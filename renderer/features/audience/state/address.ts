import type { CodePurpose } from '#shared/accounts/code'
import { accountPath, eventPath } from '#shared/audience/links'
import type { Named } from '#shared/customers/name'

export type KioskView =
  | { is: 'programme' | 'collect' | 'account' | 'reserve' }
  | { is: 'event'; eventId: string }
  /** The sign-in view, which returns to an event afterwards. */
  | { is: 'sign-in'; eventId: string }
  /**
   * The view for entering an emailed code. Like other views, it is stored in the browser history and survives a reload on
   * a phone. `name` is the name entered for a new account, and `backTo` is the id of the event that the customer came
   * from.
   */
  | ({ is: 'code'; purpose: CodePurpose; email: string; backTo?: string | undefined } & Named)

export function pathOf(view: KioskView): string {
  if ('eventId' in view) return eventPath(view.eventId)
  return view.is === 'account' ? accountPath : '/'
}

/** The view saved in this browser history entry, or otherwise the view that the URL specifies. */
export function addressedView(): KioskView | undefined {
  if (history.state) return history.state
  const asked = new URLSearchParams(location.search)
  const eventId = asked.get('event')
  if (eventId) return { is: 'event', eventId }
  return asked.has('account') ? { is: 'account' } : undefined
}
