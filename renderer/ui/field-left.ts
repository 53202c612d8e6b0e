const overScreen = '[aria-haspopup=menu], [role=menu], [role=dialog]'
const isOverScreen = (target: EventTarget | null) =>
  target instanceof Element && target.closest(overScreen) !== null

let field: HTMLElement | undefined

/** Remembers the field that loses the cursor to a menu or a dialog. */
export function noteFieldLeft({ target, relatedTarget }: FocusEvent): void {
  if (isOverScreen(target)) return
  const isField = target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement
  field = isField && isOverScreen(relatedTarget) ? target : undefined
}

/** That field, if it is still on the screen. */
export const fieldLeft = (): HTMLElement | undefined => (field?.isConnected ? field : undefined)
