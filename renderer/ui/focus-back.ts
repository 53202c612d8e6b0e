const overScreen = '[aria-haspopup=menu], [aria-haspopup=dialog], [role=menu], [role$=dialog]'
const isOverScreen = (target: EventTarget | null) =>
  target instanceof Element && target.closest(overScreen) !== null

let left: HTMLElement | undefined

/** Remembers the field, row or seat map that loses the focus to a menu or a dialog, but not the button that opened it. */
export function noteFocusLeft({ target, relatedTarget }: FocusEvent): void {
  if (isOverScreen(target)) return
  const isWork = target instanceof HTMLElement && !target.matches('button:hover')
  left = isWork && isOverScreen(relatedTarget) ? target : undefined
}

/**
 * The `finalFocus` of menus and dialogs. Restores the earlier focus, so that Enter does what it did before they opened;
 * by default, the library would focus the last menu's button. A form that has since taken the focus keeps it.
 */
export function giveFocusBack(): false {
  queueMicrotask(() => {
    if (document.activeElement === document.body) left?.focus({ preventScroll: true })
  })
  return false
}
