import { useEffect, useEffectEvent, useState } from 'react'
import { isPassing, pause } from './client'

const retryMs = 4_000

/**
 * Loads a page's data, and again whenever `key` changes or the customer comes back to the page. It keeps the last value
 * meanwhile, and retries by itself after a passing failure.
 * @param againInMs how soon a value should be refreshed, if at all
 */
export function useLoaded<Value>(
  key: string,
  load: () => Promise<Value>,
  againInMs?: (value: Value) => number | undefined,
) {
  const [state, setState] = useState<{ value?: Value; failure?: unknown }>({})
  const [round, setRound] = useState(0)
  const loadNow = useEffectEvent(load)
  const delayFor = useEffectEvent((value: Value) => againInMs?.(value))
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` and `round` exist to restart the effect
  useEffect(() => {
    const ending = new AbortController()
    const { signal } = ending
    const again = () => !signal.aborted && !document.hidden && setRound(round + 1)
    loadNow().then(
      value => {
        if (signal.aborted) return
        setState({ value })
        const ms = delayFor(value)
        if (ms !== undefined) void pause(ms).then(again)
      },
      (failure: unknown) => {
        if (signal.aborted) return
        setState(before => ({ ...before, failure }))
        if (isPassing(failure)) void pause(retryMs).then(again)
      },
    )
    document.addEventListener('visibilitychange', again, { signal })
    return () => ending.abort()
  }, [key, round])
  return { ...state, reload: () => setRound(before => before + 1) }
}
