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
 * The `finalFocus` of menus and dialogs: Enter then means what it meant before they opened. The library would choose
 * the button of the last menu. A form that has taken the focus meanwhile keeps it.
 */
export function giveFocusBack(): false {
  queueMicrotask(() => {
    if (document.activeElement === document.body) left?.focus({ preventScroll: true })
  })
  return false
}
