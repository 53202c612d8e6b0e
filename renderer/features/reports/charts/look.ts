import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'

/** The chart colours and font, taken from the current theme's design tokens. */
export interface ChartTheme {
  ink: string
  inkSoft: string
  inkFaint: string
  line: string
  surface: string
  /** The colour of the main series. */
  accent: string
  /** The colour of the comparison series. */
  before: string
  target: string
  font: string
}

export function readLook(): ChartTheme {
  const style = getComputedStyle(document.documentElement)
  const color = (name: string) => style.getPropertyValue(`--color-${name}`).trim()
  return {
    ink: color('ink'),
    inkSoft: color('ink-soft'),
    inkFaint: color('ink-faint'),
    line: color('line'),
    surface: color('surface'),
    accent: color('accent-fill'),
    before: color('line-control'),
    target: color('ok'),
    font: getComputedStyle(document.body).fontFamily,
  }
}

/** The chart style, updated whenever the theme changes. */
export function useLook(): ChartTheme {
  const [look, setLook] = useState(readLook)
  useEffect(() => {
    // Synchronous, because printing captures the page right after the theme changes.
    const theme = new MutationObserver(() => flushSync(() => setLook(readLook())))
    theme.observe(document.documentElement, { attributeFilter: ['data-theme'] })
    return () => theme.disconnect()
  }, [])
  return look
}
