import type { PageContext } from './serve'

/** One page's connection. Procedures get shallow copies of it, so they all share the same `session` object. */
export interface Page extends PageContext {
  readonly session: { token: string | undefined }
}

export function openPage(onClose: () => void): Page {
  const session: Page['session'] = { token: undefined }
  return {
    session,
    close() {
      session.token = undefined
      onClose()
    },
  }
}
