import { useCallback, useEffect, useRef, useState } from 'react'
import { asFailedRead, isCallFailure } from '../transport/failures'
import type { ActionState } from './use-action'

/**
 * Loads a list's data. A new request supersedes an earlier one, whose response is dropped. The previous data stays until
 * the new response arrives.
 *
 * @returns the last response, the state of the last request, and `run`, which is stable as long as `read` is stable
 */
export function useLatest<Args extends unknown[], Answer>(read: (...args: Args) => Promise<Answer>) {
  const [state, setState] = useState<ActionState>({ status: 'idle' })
  const [answer, setAnswer] = useState<Answer>()
  const asked = useRef(0)
  const run = useCallback(
    async (...args: Args) => {
      const own = ++asked.current
      setState({ status: 'busy' })
      try {
        const found = await read(...args)
        if (own !== asked.current) return
        setAnswer(found)
        setState({ status: 'idle' })
      } catch (failure) {
        if (!isCallFailure(failure)) reportError(failure)
        if (own === asked.current) setState({ status: 'failed', failure: asFailedRead(failure) })
      }
    },
    [read],
  )
  return { state, answer, run }
}

/** A `useLatest` that runs on mount, and again whenever `version` changes. */
export function useRead<Answer>(read: () => Promise<Answer>, version?: unknown) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the version says when to ask again
  const latest = useLatest(useCallback(read, [version]))
  useEffect(() => void latest.run(), [latest.run])
  return latest
}
