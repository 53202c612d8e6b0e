import { pause, useConnection } from '../transport'
import { useSession } from './session'
import { useTerminal } from './terminal'

let wake = new AbortController()

/** Waits `ms`, but ends early when the page reconnects, a user signs in, or the terminal finds or loses its cluster. */
export function untilNextTry(ms: number): Promise<void> {
  return pause(ms, wake.signal)
}

function tryNow() {
  wake.abort()
  wake = new AbortController()
}

useConnection.subscribe(state => {
  if (state.status === 'connected') tryNow()
})
useSession.subscribe(tryNow)
useTerminal.subscribe((state, before) => {
  if (state.status?.phase !== before.status?.phase) tryNow()
})
