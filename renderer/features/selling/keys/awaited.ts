import type { TillStore } from '../../../sale/till-store'
import { useEvents } from '../../../stores/events'
import { useInventory } from '../../../stores/inventory'

/* Results that later key presses may have to wait for. Each promise resolves to true if the queued keys still apply. */

/** Waits for the outcome of the payment in progress. Keys pressed in the meantime are for the next customer. */
export function awaitedSale(till: Pick<TillStore, 'getState' | 'subscribe'>): Promise<boolean> | undefined {
  const { lastSale: before } = till.getState()
  const isOnItsWay = () => ['paying', 'settling'].includes(till.getState().sale.step)
  if (!isOnItsWay()) return undefined
  return until(() => !isOnItsWay(), till).then(() => {
    // By now the till has also been reset for the next customer, because that happens in the same tick.
    const { sale, lastSale } = till.getState()
    return sale.step === 'open' && lastSale !== before
  })
}

/** Waits for the places and prices of the newly chosen event. Keys pressed in the meantime are for that event. */
export function awaitedInventory(): Promise<boolean> | undefined {
  const { getState } = useInventory
  const chosen = getState()
  if (chosen.status === 'none') return awaitedList()
  if (chosen.status !== 'loading') return undefined
  return until(() => getState() !== chosen, useInventory).then(() => {
    const state = getState()
    return state.status === 'shown' && state.eventId === chosen.eventId
  })
}

/** Just after sign-in, waits for the event list and then for the event that the counter opens automatically. */
function awaitedList(): Promise<boolean> | undefined {
  const isKnown = () => useEvents.getState().known
  if (isKnown()) return undefined
  const rendered = () => new Promise(resolve => setTimeout(resolve))
  return until(isKnown, useEvents)
    .then(rendered)
    .then(() => awaitedInventory() ?? true)
}

interface Changing {
  subscribe(onChange: () => void): () => void
}

/** Resolves as soon as `isSo` returns true. The result of `isSo` must depend only on `stores`. */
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
