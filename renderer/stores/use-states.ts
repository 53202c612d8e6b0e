import { useEffect, useState } from 'react'
import { asFailedRead } from '../transport/failures'
import { followStates } from './follow-states'

/**
 * Follows a full-state feed for one id. While the feed is failing, returns its last state along with the failure.
 * @param open must be stable between renders
 */
export function useStates<T>(
  open: (id: string, signal: AbortSignal) => Promise<AsyncIterable<T>>,
  id: string,
) {
  const [known, setKnown] = useState<{ id?: string; value?: T; failure?: unknown }>({})
  useEffect(() => {
    async function* watched(signal: AbortSignal) {
      try {
        yield* await open(id, signal)
      } catch (failure) {
        if (!signal.aborted)
          setKnown(before => ({ ...(before.id === id && before), id, failure: asFailedRead(failure) }))
        throw failure
      }
    }
    return followStates<T>(
      async signal => watched(signal),
      value => setKnown({ id, value }),
    )
  }, [open, id])
  return known.id === id ? known : {}
}
