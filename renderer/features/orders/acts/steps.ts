import { outcomes } from '../../../till/page-till'
import { createSteps } from './step-store'

/** The steps of this page. */
export const steps = createSteps({ outcomes, storage: sessionStorage })

/** A form stays open for another try, unless its step was done. */
export const leaveWhenDone = (onLeave: () => void) => () => {
  if (steps.store.getState().is === 'done') onLeave()
}
