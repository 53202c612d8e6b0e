import { useLayoutEffect } from 'react'
import { hearKeys, isModifier, pressAgain } from './heard-keys'
import { createTypeAhead, inTime, longestWaitMs } from './type-ahead'

/*
 * Keys typed after a scan, or after Enter in a search, are meant for the screen that is about to open. They are queued
 * until it opens, because the current screen would misinterpret them.
 */

const arrivals = new Set<Promise<boolean>>()

/** Queues keys until `arrival` settles. The keys are discarded if it resolves to false or times out. */
export function keysWaitFor(arrival: Promise<boolean>): void {
  const limited = inTime(arrival, longestWaitMs).finally(() => arrivals.delete(limited))
  arrivals.add(limited)
}

/** A placeholder for a screen that is still loading. Keys are queued for as long as it is rendered. */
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

/** Queues keys for the next screen until the returned function is called. */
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
