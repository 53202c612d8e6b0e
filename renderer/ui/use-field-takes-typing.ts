import { type RefObject, useEffect } from 'react'
import { focusPlace } from './focus-place'

/** Whether a key types a letter or a digit. Ctrl+Alt is AltGr. */
export const isWriting = ({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean =>
  /^[\p{L}\d]$/u.test(key) && ctrlKey === altKey && !metaKey

/** Sends typed letters and digits to the page's search field, unless another field or a dialog would take them. */
export function useFieldTakesTyping(field: RefObject<HTMLInputElement | null>): void {
  useEffect(() => {
    function onKey(key: KeyboardEvent) {
      const focused = document.activeElement
      const isTaken = ['text', 'apart'].includes(focusPlace(focused)) && !focused?.matches('[type=checkbox]')
      if (isWriting(key) && !isTaken) field.current?.focus()
    }
    window.addEventListener('keydown', onKey, { capture: true })
    return () => window.removeEventListener('keydown', onKey, { capture: true })
  }, [field])
}
