import { useCallback, useLayoutEffect, useRef, useState } from 'react'
import { isCallFailure } from '../transport/failures'

/** The state of a request to the terminal. Pass `failure` to `failureSentence` to get a message. */
export type ActionState = { status: 'idle' } | { status: 'busy' } | { status: 'failed'; failure: unknown }

/**
 * Sends a button's or form's request to the terminal. Further presses are ignored while the request is pending.
 *
 * @returns the state, and a stable `run` that resolves to whether the action was carried out.
 */
export function useAction<Args extends unknown[]>(action: (...args: Args) => Promise<void>) {
  const [state, setState] = useState<ActionState>({ status: 'idle' })
  // Use a ref as well as the state, because a second press may come before React has rendered the first.
  const running = useRef(false)
  const latest = useRef(action)
  useLayoutEffect(() => {
    latest.current = action
  })
  const run = useCallback(async (...args: Args): Promise<boolean> => {
    if (running.current) return false
    running.current = true
    setState({ status: 'busy' })
    try {
      await latest.current(...args)
      setState({ status: 'idle' })
      return true
    } catch (failure) {
      if (!isCallFailure(failure)) reportError(failure)
      setState({ status: 'failed', failure })
      return false
    } finally {
      running.current = false
    }
  }, [])
  return { state, busy: state.status === 'busy', run }
}
