import { language } from '../ui/text/language'
import { useTheme } from './theme'

/** Keeps the desktop's menus and dialogs in this page's language and theme. */
export function tellDesktop(): void {
  const tell = () => window.ticketcd?.showsAs({ language, theme: useTheme.getState().theme })
  tell()
  useTheme.subscribe(tell)
  // Two users may have a window each.
  window.addEventListener('focus', tell)
}
