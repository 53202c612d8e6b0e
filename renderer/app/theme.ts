import { create } from 'zustand'

/** What a person chose; `system` follows the computer. */
export type Theme = 'light' | 'dark' | 'system'

const storageName = 'ticketcd.theme'
const systemIsDark = window.matchMedia('(prefers-color-scheme: dark)')

export const useTheme = create<{ theme: Theme }>(() => ({ theme: storedTheme() }))

/**
 * Puts the chosen theme on the page, and keeps it there when the choice or the computer's own theme changes. Paper is
 * always light.
 */
export function applyTheme(): void {
  // Printing changes the computer's theme for the page, which must not bring the dark one back.
  let isPrinting = false
  const apply = () => {
    const { theme } = useTheme.getState()
    const dark = theme === 'dark' || (theme === 'system' && systemIsDark.matches)
    document.documentElement.dataset.theme = dark && !isPrinting ? 'dark' : 'light'
  }
  apply()
  useTheme.subscribe(apply)
  for (const type of ['beforeprint', 'afterprint'])
    window.addEventListener(type, () => {
      isPrinting = type === 'beforeprint'
      apply()
    })
  systemIsDark.addEventListener('change', apply)
}

/** Chooses a theme, for this computer. */
export function chooseTheme(theme: Theme): void {
  localStorage.setItem(storageName, theme)
  useTheme.setState({ theme })
}

function storedTheme(): Theme {
  const stored = localStorage.getItem(storageName)
  return stored === 'light' || stored === 'dark' ? stored : 'system'
}
