import type { CustomerTicket } from '#shared/audience/contract'
import type { PlaceSelection } from '#shared/selling/contract'
import { boxOffice, showBasket, tell, tellFailure, useVisit, useWindow } from './visit'

let last = Promise.resolve()
let waiting = 0

export const isChoosing = (): boolean => waiting > 0

/** Resolves when the basket has every wish so far. */
export const chosen = (): Promise<void> => last

/**
 * Changes the basket. Wishes are sent one after another, and each is made from the basket that the one before has left,
 * so quick touches add up.
 */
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
