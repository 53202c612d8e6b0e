/**
 * Where the focus is:
 * - `text`: in a field, where keys enter text;
 * - `control`: on a control that handles Enter and the arrow keys;
 * - `page`: on the page in general;
 * - `apart`: in a dialog or menu that captures all keys.
 */
export type FocusPlace = 'page' | 'control' | 'text' | 'apart'

const apart = '[role="menu"], [role="dialog"][aria-modal="true"], [data-own-keys]'

const textFields = 'input, textarea, select, [contenteditable="true"]'

const controls = 'button, a, [role="option"], [role="listbox"], [tabindex="0"]'

/** Where the focus is in the document. */
export function focusPlace(focused: Element | null): FocusPlace {
  if (focused?.closest(apart)) return 'apart'
  if (focused?.matches(textFields)) return 'text'
  return focused?.matches(controls) ? 'control' : 'page'
}
