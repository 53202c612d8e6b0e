import type { ReactNode } from 'react'
import { classes } from './classes'
import { isMac } from './latin-key'
import { commonText } from './text'

const caps: Record<string, string> = {
  ...commonText.keyCaps,
  ...(isMac() && { Alt: '⌥' }),
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  Escape: 'Esc',
  PageUp: `${commonText.keyCaps.Page} ↑`,
  PageDown: `${commonText.keyCaps.Page} ↓`,
  Backspace: '⌫',
}

/** A key or chord as it is labelled on this computer's keyboard: `Strg ↓`, `⌥ B`. */
export const printedKeys = (keys: string): string =>
  keys.replace(/(?<=\w)\+(?=.)/g, ' ').replace(/\w+/g, name => caps[name] ?? name)

const tips = {
  below: '-translate-x-1/2 -mt-1 top-full left-1/2',
  left: '-translate-y-1/2 top-1/2 right-full mr-1',
  right: '-translate-y-1/2 top-1/2 left-full ml-1',
}

/** The side of its control on which a key tip appears. */
export type KeyTip = keyof typeof tips

/**
 * The name of a key. `onFill` is for keys on a filled button. With `tip`, the key takes up no space, and appears only while
 * its parent is hovered or focused, or Alt is held.
 */
export function Kbd(props: { children: ReactNode; onFill?: boolean; tip?: KeyTip | undefined }) {
  const { children, onFill, tip } = props
  return (
    <kbd
      className={classes(
        'inline-flex h-4.5 min-w-5 shrink-0 items-center justify-center whitespace-nowrap rounded-key border px-1 font-sans text-key',
        onFill ? 'border-current/50' : 'border-line-strong bg-sunken text-ink-soft',
        tip && `key-tip pointer-events-none absolute z-5 ${tips[tip]}`,
      )}
    >
      {typeof children === 'string' ? printedKeys(children) : children}
    </kbd>
  )
}

/** Shows all key tips while Alt is held. @returns a function that stops this */
export function followAltKey(): () => void {
  const stopped = new AbortController()
  const options = { capture: true, signal: stopped.signal }
  const show = (isHeld: boolean) => document.documentElement.toggleAttribute('data-alt-held', isHeld)
  function onKey(event: KeyboardEvent) {
    if (event.key !== 'Alt') return
    // Otherwise releasing Alt would move the focus to the window's menu.
    event.preventDefault()
    show(event.type === 'keydown')
  }
  window.addEventListener('keydown', onKey, options)
  window.addEventListener('keyup', onKey, options)
  // After Alt+Tab, the key is released in another window.
  window.addEventListener('blur', () => show(false), { signal: stopped.signal })
  return () => {
    stopped.abort()
    show(false)
  }
}
