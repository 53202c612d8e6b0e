const overScreen = '[aria-haspopup=menu], [aria-haspopup=dialog], [role=menu], [role$=dialog]'
const isOverScreen = (target: EventTarget | null) =>
  target instanceof Element && target.closest(overScreen) !== null

let left: HTMLElement | undefined

/**
 * Remembers the field, row or seat map that lost the focus to a menu or dialog. The button that opened the menu or dialog
 * is not remembered.
 */
export function noteFocusLeft({ target, relatedTarget }: FocusEvent): void {
  if (isOverScreen(target)) return
  const isWork = target instanceof HTMLElement && !target.matches('button:hover')
  left = isWork && isOverScreen(relatedTarget) ? target : undefined
}

/**
 * The `finalFocus` handler for menus and dialogs. Restores the earlier focus, so that Enter does what it did before they
 * opened. By default, the library would focus the last menu's button. If a form has taken the focus in the meantime, the
 * focus stays there.
 */
export function giveFocusBack(): false {
  queueMicrotask(() => {
    if (document.activeElement === document.body) left?.focus({ preventScroll: true })
  })
  return false
}
