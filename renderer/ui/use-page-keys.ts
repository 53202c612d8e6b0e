import { useLayoutEffect, useRef } from 'react'
import { type ByChord, entryFor } from './chord'

/** What each key does, by the name that stands beside its button, such as `Ctrl+Z`. */
export type PageKeys = ByChord<(() => unknown) | false | undefined>

const editsText = /[acvxyz]/i

/**
 * Handles keys wherever the focus is, except in a dialog. In a field for text, Ctrl with a letter belongs to the field.
 * @param keepsFocus the keys have nothing to do with the field that has the focus, and so work in it too
 */
export function usePageKeys(keys: PageKeys, { keepsFocus = false } = {}): void {
  const latest = useRef(keys)
  useLayoutEffect(() => {
    latest.current = keys
  })
  // Keys that have waited for a page are pressed again before its passive effects run.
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
      // The editor's fields take what was typed when they lose the focus.
      if (target instanceof HTMLInputElement && isTyping && !keepsFocus) target.blur()
      // A held key repeats undo, but never takes a plan and then publishes it.
      if ((isLetter && (ctrlKey || metaKey)) || !event.repeat) act()
    }
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [keepsFocus])
}
