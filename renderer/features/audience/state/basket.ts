import type { CustomerTicket } from '#shared/audience/contract'
import type { PlaceSelection } from '#shared/selling/contract'
import { boxOffice, showBasket, tell, tellFailure, useVisit, useWindow } from './visit'

let last = Promise.resolve()
let waiting = 0

export const isChoosing = (): boolean => waiting > 0

/** Resolves when all pending basket requests have been applied. */
export const chosen = (): Promise<void> => last

/** Changes the basket. Each request waits for the previous one and builds on its result, so that rapid touches accumulate. */
export function choose(request: (lines: readonly CustomerTicket[]) => PlaceSelection[]): void {
  const { guests } = useWindow.getState()
  const isStillHere = () => useWindow.getState().guests === guests
  waiting++
  last = last.then(async () => {
    try {
      if (!isStillHere()) return
      const { basket } = await boxOffice.choose({ wanted: request(useVisit.getState().basket?.lines ?? []) })
      if (!isStillHere()) return
      showBasket(basket)
      tell(undefined)
    } catch (failure) {
      if (isStillHere()) tellFailure(failure)
    } finally {
      waiting--
    }
  })
}
