import { useLayoutEffect, useRef } from 'react'
import { type ByChord, entryFor } from './chord'

/** Maps shortcuts to handlers. Each shortcut is written as it appears on its button, such as `Ctrl+Z`. */
export type PageKeys = ByChord<(() => unknown) | false | undefined>

const editsText = /[acvxyz]/i

/**
 * Handles keys wherever the focus is, except in a dialog. A text field keeps its own Ctrl+letter shortcuts.
 * @param keepsFocus the keys are unrelated to the focused field, so they also work while typing in it
 */
export function usePageKeys(keys: PageKeys, { keepsFocus = false } = {}): void {
  const latest = useRef(keys)
  useLayoutEffect(() => {
    latest.current = keys
  })
  // Keys that were queued for a page are replayed before its passive effects run.
  useLayoutEffect(() => {
    function onKey(event: KeyboardEvent) {
      const { ctrlKey, metaKey, altKey, key, target } = event
      if (target instanceof Element && target.closest('[role$=dialog]')) return
      const isLetter = key.length === 1
      const act = entryFor(latest.current, event)
      const isTyping = target instanceof Element && target.matches('textarea, input:not([type=checkbox])')
      const deletesText =
        key === 'Delete' &&
        target instanceof HTMLInputElement &&
        (target.selectionStart ?? Number.POSITIVE_INFINITY) < target.value.length
      const isForField =
        isTyping && isLetter && !altKey && !(keepsFocus && (ctrlKey || metaKey) && !editsText.test(key))
      if (!act || event.defaultPrevented || deletesText || isForField) return
      event.preventDefault()
      // The editor's fields commit their text on blur.
      if (target instanceof HTMLInputElement && isTyping && !keepsFocus) target.blur()
      // Allow auto-repeat for undo, but holding a key down must never accept a plan and then publish it.
      if ((isLetter && (ctrlKey || metaKey)) || !event.repeat) act()
    }
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [keepsFocus])
}
