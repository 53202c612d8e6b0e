import { useEffect, useState } from 'react'

let lastSeen: unknown

/** Whether `result` is still new to the cashier, who has not yet pressed a key or navigated away. Auto-repeats are ignored. */
export function useIsFresh(result: unknown): boolean {
  const [seen, setSeen] = useState(lastSeen)
  useEffect(() => {
    const onKeyDown = ({ repeat }: KeyboardEvent) => {
      if (!repeat) setSeen(result)
    }
    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => {
      lastSeen = result
      window.removeEventListener('keydown', onKeyDown, { capture: true })
    }
  }, [result])
  return seen !== result
}
