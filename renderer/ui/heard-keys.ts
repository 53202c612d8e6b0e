/*
 * Who hears a key before the screen does, wherever the focus is. One after another in this order, whichever came to the
 * page first; whoever takes a key is the last that hears it.
 */
const order = ['scanner', 'next-screen', 'type-ahead', 'shell', 'part'] as const
export type KeyListener = (typeof order)[number]

/** @returns whether the key is taken: then nothing behind, and not the browser either, does anything with it */
export type HearKey = (event: KeyboardEvent) => boolean

const listeners = new Map<KeyListener, HearKey>()
/** Keys that are pressed again, and how many in the order have heard them before. */
const heardBy = new WeakMap<Event, number>()

function onKeyDown(event: KeyboardEvent) {
  const isTaken = order.slice(heardBy.get(event)).some(name => listeners.get(name)?.(event))
  if (!isTaken) return
  event.preventDefault()
  event.stopImmediatePropagation()
}

const modifiers = new Set(['Shift', 'Control', 'Alt', 'AltGraph', 'Meta', 'CapsLock', 'Dead'])

/** Whether the key only changes what the next key means. */
export const isModifier = (event: KeyboardEvent): boolean => modifiers.has(event.key) || event.isComposing

/** Has `hear` told of every key in its turn, until the function that is returned is called. */
export function hearKeys(as: KeyListener, hear: HearKey): () => void {
  if (listeners.size === 0) window.addEventListener('keydown', onKeyDown, { capture: true })
  listeners.set(as, hear)
  return () => {
    if (listeners.get(as) === hear) listeners.delete(as)
    if (listeners.size === 0) window.removeEventListener('keydown', onKeyDown, { capture: true })
  }
}

/**
 * Presses a key again that `by` had taken, where the focus is now: whoever comes behind `by` hears it, and then the
 * screen. What a browser does with a key of its own accord is done for it.
 */
export function pressAgain(event: KeyboardEvent, by: KeyListener): void {
  const again = new KeyboardEvent('keydown', event)
  heardBy.set(again, order.indexOf(by) + 1)
  // Asked twice: a listener may move the focus to the field that the key belongs in.
  const focused = () => document.activeElement ?? document.body
  if (focused().dispatchEvent(again)) actAsBrowser(again, focused())
}

function actAsBrowser({ key, ctrlKey, altKey, metaKey, shiftKey }: KeyboardEvent, focused: Element) {
  // Both together are AltGr, which types signs.
  if (ctrlKey !== altKey || metaKey) return
  if (key === 'Tab') moveFocus(focused, shiftKey ? -1 : 1)
  else if (key === 'Enter' && focused instanceof HTMLElement && focused.matches('button, a')) focused.click()
  else if (key === 'Enter' && focused instanceof HTMLInputElement) focused.form?.requestSubmit()
  // Without a field that has the focus a browser would type where the caret was last.
  else if (!focused.matches(textFields)) return
  // Browsers have no other way to type that can be undone, and of which the field's owner hears.
  else if (key === 'Backspace') document.execCommand('delete')
  else if (key.length === 1) document.execCommand('insertText', false, key)
}

const textFields = 'input, textarea, [contenteditable="true"]'
const reachedByTab = 'input, select, textarea, button, a[href], [tabindex="0"]'

function moveFocus(from: Element, by: 1 | -1) {
  const all = [...document.querySelectorAll<HTMLElement>(reachedByTab)].filter(
    element => element.tabIndex >= 0 && !element.matches(':disabled') && element.checkVisibility(),
  )
  const at = all.indexOf(from as HTMLElement)
  all.at((at + by) % all.length)?.focus()
}
