import { useEffect, useState } from 'react'

let lastSeen: unknown

/** Whether `result` is new to the cashier: she has neither pressed a key nor left it. Auto-repeats do not count. */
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
