import { outcomes } from '../../../till/page-till'
import { terminal } from '../../../transport'
import { createSteps } from './step-store'

/** The steps of this page. */
export const steps = createSteps({ outcomes, storage: sessionStorage })

/** A form stays open for another try, unless its step was done. */
export const leaveWhenDone = (onLeave: () => void) => () => {
  if (steps.store.getState().is === 'done') onLeave()
}

/** A way to pay or to give back, with a gift card's code as the house spells it. The step itself refuses an unknown card. */
export async function withStoredCode<Way extends { method: string; code?: string }>(way: Way): Promise<Way> {
  const gift = way.code && (await terminal.codes.gift({ code: way.code }).catch(() => undefined))
  return gift ? { ...way, code: gift.code } : way
}
