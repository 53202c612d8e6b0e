import { latinKey } from './latin-key'

type Each<Text extends string> = Text extends `${infer First}${infer Rest}` ? First | Each<Rest> : never

/** Chrome keeps Alt+D, Alt+E and Alt+F for itself. */
type AltLetter = Each<'ABCGHIJKLMNOPQRSTUVWXYZ'>
type FunctionKey = `F${Each<'123456789'> | 10}`
type NamedKey =
  | `Arrow${'Up' | 'Down' | 'Left' | 'Right'}`
  | `Page${'Up' | 'Down'}`
  | ('Enter' | 'Escape' | 'Backspace' | 'Delete')

/**
 * A key that an action may have. A letter alone is none: it begins the search, so that a name which is typed outside a
 * field changes nothing. Ctrl+Alt is AltGr, and Alt+Shift changes the keyboard's language.
 */
export type Chord =
  | `Alt+${AltLetter | 'PageUp' | 'PageDown'}`
  | `${'' | 'Shift+' | 'Ctrl+'}${FunctionKey | NamedKey}`
  | `Ctrl+${Each<'DHKOPSYZ'> | 'Shift+Z'}`
  | Each<'0123456789.,/?+-*'>

export type ChordEvent = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'altKey' | 'metaKey'>

/** Names a press: `Ctrl+K`, `Shift+F1`, `?`. Symbols omit Shift, which depends on the layout. Command is Ctrl. */
export function chordOf(press: ChordEvent): string {
  const { ctrlKey, metaKey, altKey, shiftKey } = press
  const key = latinKey(press)
  const isLetter = /^[a-z]$/i.test(key)
  const isSign = key.length === 1 && !isLetter
  return [
    (ctrlKey || metaKey) && 'Ctrl',
    altKey && 'Alt',
    shiftKey && !isSign && 'Shift',
    isLetter ? key.toUpperCase() : key,
  ]
    .filter(Boolean)
    .join('+')
}

/** What each key does. */
export type ByChord<Action> = Partial<Record<Chord, Action>>

/** The entry of `keys` for a press. */
export const entryFor = <Action>(keys: ByChord<Action>, press: ChordEvent): Action | undefined =>
  keys[chordOf(press) as Chord]

/** A chord as assistive technology names it. */
export const ariaKeys = (chord: Chord): string => chord.replace('Ctrl', 'Control')
