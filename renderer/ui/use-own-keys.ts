import { type RefObject, useLayoutEffect, useRef } from 'react'
import { create } from 'zustand'
import { type ByChord, chordOf, entryFor } from './chord'
import { focusPlace } from './focus-place'
import { hearKeys } from './heard-keys'
import { answersQuestion } from './one-press'
import { isPaletteOpen } from './overlay'

/** The key handlers that apply while their part of the screen is shown. */
export type OwnKeys = ByChord<(() => void) | undefined>

interface KeyScope {
  keys: OwnKeys
  isQuestion: boolean
  root: RefObject<HTMLElement | null>
}

/** How many parts on the screen handle Enter themselves. */
const useTakers = create<{ ofEnter: number }>(() => ({ ofEnter: 0 }))

/** Whether an open form or prompt handles Enter. If so, Enter must not complete a sale. */
export const useIsEnterTaken = (): boolean => useTakers(({ ofEnter }) => ofEnter > 0)

/** The parts on the screen that handle keys. The most recently opened has priority. */
const parts: KeyScope[] = []

/**
 * Gives a part of the screen its own keys while it is mounted. They take priority over the counter's key table, with
 * these exceptions:
 * - dialogs and menus keep all keys;
 * - a text field outside the part keeps everything except function keys and Alt shortcuts;
 * - a focused button keeps Enter.
 *
 * Auto-repeats are ignored.
 * @param isQuestion the keys answer a prompt, so a quick double press must not answer the next prompt too
 * @returns the ref for the part's root. Text fields inside the root pass on Enter, Esc and other non-text keys.
 */
export function useOwnKeys<Root extends HTMLElement = HTMLElement>(
  keys: OwnKeys,
  isQuestion = false,
): RefObject<Root | null> {
  const root = useRef<Root>(null)
  const own = useRef<KeyScope>({ keys, isQuestion, root })
  own.current.keys = keys
  useLayoutEffect(() => {
    const part = own.current
    parts.push(part)
    hearKeys('part', onKeyDown)
    return () => {
      parts.splice(parts.indexOf(part), 1)
    }
  }, [])
  const takesEnter = keys.Enter !== undefined
  useLayoutEffect(() => {
    if (!takesEnter) return
    useTakers.setState(({ ofEnter }) => ({ ofEnter: ofEnter + 1 }))
    return () => useTakers.setState(({ ofEnter }) => ({ ofEnter: ofEnter - 1 }))
  }, [takesEnter])
  return root
}

function onKeyDown(event: KeyboardEvent): boolean {
  if (isPaletteOpen()) return false
  const name = chordOf(event)
  const focused = document.activeElement
  const part = parts.findLast(part => entryFor(part.keys, event) && isHeardBy(part, name, focused))
  if (!part) return false
  if (event.repeat) return true
  if (part.isQuestion) answersQuestion()
  entryFor(part.keys, event)?.()
  return true
}

/** Whether an element is inside a part of the screen that has its own keys. */
export function isInPart(element: Element): boolean {
  return parts.some(({ root }) => root.current?.contains(element))
}

const typesNothing = /(^|\+)F\d+$|^Alt\+/
/** Elements that handle Enter themselves. The seat map, a multi-select list, is excluded. */
const takesEnter = 'button, a, [role="option"], [role="listbox"]:not([aria-multiselectable])'

function isHeardBy({ root }: KeyScope, name: string, focused: Element | null): boolean {
  const place = focusPlace(focused)
  if (place === 'apart' || (name === 'Enter' && focused?.matches(takesEnter))) return false
  if (place !== 'text' || typesNothing.test(name)) return true
  return root.current?.contains(focused) === true && name.length > 1 && name !== 'Backspace'
}
