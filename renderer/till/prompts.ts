import { create } from 'zustand'
import type { StepName } from '#shared/domain/yes'
import type { Notice } from './rules/notices'

/** What waits until a supervisor has said yes to it: a sale that gives tickets away, money that goes back. */
export interface AskedYes {
  step: StepName
  /** The order it is done with, or makes. */
  about: string
  /** Asks for it again, with the yes; without one where a manager is at the till by now. */
  go(approval: string | undefined): void
}

/** What a till puts before its user: a notice, or the question for a supervisor's yes. */
export function createPrompts() {
  const useNotice = create<{ notice: Notice | undefined }>(() => ({ notice: undefined }))
  const useAskedYes = create<{ asked: AskedYes | undefined }>(() => ({ asked: undefined }))
  return {
    useNotice,
    useAskedYes,
    notify: (notice: Notice | undefined): void => useNotice.setState({ notice }),
    askYes: (asked: AskedYes | undefined): void => useAskedYes.setState({ asked }),
  }
}
