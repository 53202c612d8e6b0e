import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'

/** Whether the page is being printed. Paper cannot scroll, so lists then show all their rows. */
export function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false)
  useEffect(() => {
    // The browser captures the page as soon as the listeners return.
    const begin = () => flushSync(() => setPrinting(true))
    const end = () => setPrinting(false)
    window.addEventListener('beforeprint', begin)
    window.addEventListener('afterprint', end)
    return () => {
      window.removeEventListener('beforeprint', begin)
      window.removeEventListener('afterprint', end)
    }
  }, [])
  return isPrinting
}

/** Adds a footer line to every printed page, beside the page number. */
export function useRunningFoot(line: string): void {
  useEffect(() => {
    const { style } = document.documentElement
    style.setProperty('--running-foot', `"${CSS.escape(line)}"`)
    return () => void style.removeProperty('--running-foot')
  }, [line])
}
