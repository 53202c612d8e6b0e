import { create } from 'zustand'

/** The user's choice. `system` follows the computer's setting. */
export type Theme = 'light' | 'dark' | 'system'

const storageName = 'ticketcd.theme'
const systemIsDark = window.matchMedia('(prefers-color-scheme: dark)')

export const useTheme = create<{ theme: Theme }>(() => ({ theme: storedTheme() }))

/** Keeps the page's theme in step with the user's choice and the system theme. Printouts always use the light theme. */
export function applyTheme(): void {
  // Printing changes the system theme that the page sees. That change must not cause the dark theme to be reapplied.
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

/** Sets the theme for this computer. */
export function chooseTheme(theme: Theme): void {
  localStorage.setItem(storageName, theme)
  useTheme.setState({ theme })
}

function storedTheme(): Theme {
  const stored = localStorage.getItem(storageName)
  return stored === 'light' || stored === 'dark' ? stored : 'system'
}
