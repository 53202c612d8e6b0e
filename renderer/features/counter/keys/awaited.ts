import { useHouse } from '../../../stores/house'
import type { TillStore } from '../../../till/till-store'

/*
 * What the keys pressed next have to wait for, if anything: each settles when it is there, to whether those keys still mean
 * what they did.
 */

/** The word on the money of the sale before: keys after it are the next customer's. */
export function awaitedSale(till: Pick<TillStore, 'getState' | 'subscribe'>): Promise<boolean> | undefined {
  const { lastSale: before } = till.getState()
  const isOnItsWay = () => ['paying', 'settling'].includes(till.getState().sale.step)
  if (!isOnItsWay()) return undefined
  return until(() => !isOnItsWay(), till).then(() => {
    // The till is made ready for the next customer in the same turn.
    const { sale, lastSale } = till.getState()
    return sale.step === 'open' && lastSale !== before
  })
}

/** The places and prices of the event that was just chosen: keys after it are for them. */
export function awaitedHouse(): Promise<boolean> | undefined {
  const { getState } = useHouse
  const chosen = getState()
  if (chosen.status !== 'loading') return undefined
  return until(() => getState() !== chosen, useHouse).then(() => {
    const state = getState()
    return state.status === 'shown' && state.eventId === chosen.eventId
  })
}

interface Changing {
  subscribe(onChange: () => void): () => void
}

/** Resolves as soon as `isSo`, which changes only with `stores`. */
export function until(isSo: () => boolean, ...stores: readonly Changing[]): Promise<void> {
  return new Promise(resolve => {
    const look = () => {
      if (!isSo()) return
      for (const stop of stops) stop()
      resolve()
    }
    const stops = stores.map(({ subscribe }) => subscribe(look))
    look()
  })
}
