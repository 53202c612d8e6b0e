import { useEffect, useState } from 'react'
import { useClockOffset } from './dates'

/** The venue's time (epoch milliseconds), updated at each multiple of `stepMs`. */
export function useNow(stepMs: number): number {
  const [ownMs, setOwnMs] = useState(Date.now)
  const offsetMs = useClockOffset()
  useEffect(() => {
    const renew = () => setOwnMs(Date.now())
    const timer = setTimeout(renew, stepMs - ((ownMs + offsetMs) % stepMs))
    // The offset changes when the computer's clock is set.
    const stop = useClockOffset.subscribe(renew)
    return () => {
      clearTimeout(timer)
      stop()
    }
  }, [ownMs, offsetMs, stepMs])
  return ownMs + offsetMs
}
