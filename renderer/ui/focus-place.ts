/**
 * Where the focus is:
 * - `text`: in a field, where keys enter text;
 * - `control`: on a control that handles Enter and the arrow keys;
 * - `page`: on the page in general;
 * - `apart`: in a dialog or menu that captures all keys.
 */
export type FocusPlace = 'page' | 'control' | 'text' | 'apart'

const apart = '[role="menu"], [role="dialog"][aria-modal="true"], [data-own-keys]'

/** A dialog or menu receives the focus a frame after it appears, but the keys pressed in between are already meant for it. */
const opened = '[role="menu"][data-open], [data-own-keys][data-open]'

/** Dialogs and menus are rendered beside the application's root, so there is no need to search the screen on every key. */
const isAnyOpen = () =>
  [...document.body.children].some(part => part.id !== 'root' && part.querySelector(opened))

const textFields = 'input, textarea, select, [contenteditable="true"]'

const controls = 'button, a, [role="option"], [role="listbox"], [tabindex="0"]'

/** Where the focus is in the document. */
export function focusPlace(focused: Element | null): FocusPlace {
  if (focused?.closest(apart) || isAnyOpen()) return 'apart'
  if (focused?.matches(textFields)) return 'text'
  return focused?.matches(controls) ? 'control' : 'page'
}
