import { useEffect } from 'react'
import { carryOut } from '../../features/counter/keys/commands'
import { commandOf, focusPlace, isKeptFromBrowser, rowOf } from '../../features/counter/keys/keys'
import { hearKeys } from '../../ui/heard-keys'
import { closeOverlay, isPaletteOpen, useOverlay } from '../../ui/overlay'

const paletteFocus = '[data-own-keys]'

/** Whoever opens the palette types on at once: until the focus is in it, what is typed is kept for it. */
function typeAhead({ key, ctrlKey, altKey, metaKey }: KeyboardEvent) {
  if (key === 'Escape') closeOverlay()
  else if (key === 'Enter') useOverlay.setState({ isEntered: true })
  else if (key === 'Backspace') useOverlay.setState(({ text }) => ({ text: text.slice(0, -1) }))
  else if (key.length === 1 && !ctrlKey && !altKey && !metaKey)
    useOverlay.setState(({ text }) => ({ text: text + key }))
}

/** What Enter presses by itself, again and again for as long as it is kept down. */
const pressedByEnter = 'button, a, input, select'

/** The keys of every screen, and what the browser would do with the counter's, which it is kept from. */
export function useAppKeys(): void {
  useEffect(() => {
    // At the very end: the screens go by whether somebody prevented a key.
    const last = (event: KeyboardEvent) => {
      if (isKeptFromBrowser(event)) event.preventDefault()
    }
    const stopHearing = hearKeys('shell', event => {
      // Behind the listeners of screens that were opened since.
      window.removeEventListener('keydown', last)
      window.addEventListener('keydown', last)
      const focused = document.activeElement
      // It was meant for what was there when the key went down, and not for what that led to.
      if (event.repeat && event.key === 'Enter' && focused?.matches(pressedByEnter)) return true
      if (event.key === 'Escape' && useOverlay.getState().open === 'keys') {
        closeOverlay()
        return true
      }
      if (isPaletteOpen() && !focused?.closest(paletteFocus)) {
        typeAhead(event)
        return true
      }
      const command = commandOf(event, focusPlace(focused))
      if (!command || rowOf(command.does).group !== 'everywhere') return false
      carryOut(command)
      return true
    })
    return () => {
      stopHearing()
      window.removeEventListener('keydown', last)
    }
  }, [])
}
