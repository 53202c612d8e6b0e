import { useLayoutEffect } from 'react'
import { hearKeys, isModifier, pressAgain } from './heard-keys'
import { createTypeAhead, inTime, longestWaitMs } from './type-ahead'

/*
 * Keys that follow a scan, or Enter in a search, are meant for the screen that this opens. They wait for that screen:
 * the screen that is being left would do something else with them.
 */

const arrivals = new Set<Promise<boolean>>()

/** Keys wait until `arrival` settles. If it settles to false or takes too long, they are forgotten. */
export function keysWaitFor(arrival: Promise<boolean>): void {
  const limited = inTime(arrival, longestWaitMs).finally(() => arrivals.delete(limited))
  arrivals.add(limited)
}

/** Stands in for a screen that is still loading: keys wait for as long as this is rendered. */
export function KeysWait(): null {
  useLayoutEffect(() => {
    let arrive = () => {}
    keysWaitFor(
      new Promise(resolve => {
        arrive = () => resolve(true)
      }),
    )
    return arrive
  }, [])
  return null
}

/** Keeps keys for the next screen, until the function that is returned is called. */
export function keepKeysForNextScreen(onForgotten: () => void): () => void {
  const typeAhead = createTypeAhead({ onForgotten })
  return hearKeys('next-screen', event => {
    if (isModifier(event) || (arrivals.size === 0 && !typeAhead.isKeeping())) return false
    if (event.repeat) return true
    return typeAhead.keep({
      awaited: () => [...arrivals][0],
      carryOut: () => pressAgain(event, 'next-screen'),
    })
  })
}
