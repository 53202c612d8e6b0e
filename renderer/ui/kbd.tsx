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

/** The name of a key. `onFill` is for keys on a filled button. */
export function Kbd({ children, onFill = false }: { children: ReactNode; onFill?: boolean }) {
  return (
    <kbd
      className={classes(
        'inline-flex h-4.5 min-w-5 shrink-0 items-center justify-center whitespace-nowrap rounded-key border px-1 font-sans text-key',
        onFill ? 'border-current/50' : 'border-line-strong bg-sunken text-ink-soft',
      )}
    >
      {typeof children === 'string' ? printedKeys(children) : children}
    </kbd>
  )
}
