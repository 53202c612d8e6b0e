import { useEffect, useState } from 'react'

/** The current time (epoch milliseconds), updated at each multiple of `stepMs`. */
export function useNow(stepMs: number): number {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setTimeout(() => setNow(Date.now()), stepMs - (now % stepMs))
    return () => clearTimeout(timer)
  }, [now, stepMs])
  return now
}
