import type { Origin } from '../../services/audience/service'
import type { PageContext } from './serve'
import type { Practice } from './services'

/** One page's connection. Procedures get shallow copies of this object, so they all share the same `session`. */
export interface RouterPage extends PageContext {
  /** `practice` is set when the page joins a training session or a test copy, and is never cleared. */
  readonly session: {
    token: string | undefined
    practice?: Practice
    /** Set when a manager enters their password while sales are stopped. */
    unlocked?: { username: string; until: number }
  }
  /** Set by the host for a kiosk page. The page cannot change it. */
  readonly guest: Origin | undefined
  /** Aborts when the connection ends. */
  readonly closed: AbortSignal
}

export function openPage(onClose: () => void, guest?: Origin): RouterPage {
  const session: RouterPage['session'] = { token: undefined }
  const closing = new AbortController()
  return {
    session,
    guest,
    closed: closing.signal,
    close() {
      session.token = undefined
      closing.abort()
      onClose()
    },
  }
}
