import { forgetKeys, noteKey } from './stray-enter'

/*
 * The listeners that get a key before the screen does, wherever the focus is. They run in this order, regardless of
 * when they were added, until one takes the key.
 */
const order = ['scanner', 'next-screen', 'type-ahead', 'question', 'shell', 'part'] as const
export type KeyListener = (typeof order)[number]

/** @returns whether the listener takes the key; then neither later listeners nor the browser handle it */
export type HearKey = (event: KeyboardEvent) => boolean

const listeners = new Map<KeyListener, HearKey>()
/** For each replayed key, how many listeners in `order` have already received it. */
const heardBy = new WeakMap<Event, number>()
const firstPress = new WeakMap<Event, KeyboardEvent>()

function onKeyDown(event: KeyboardEvent) {
  noteKey(event, firstPress.get(event))
  const isTaken = order.slice(heardBy.get(event)).some(name => listeners.get(name)?.(event))
  if (!isTaken) return
  event.preventDefault()
  event.stopImmediatePropagation()
}

/** When a key was originally pressed, even if it has been queued since. */
export function pressedAt(event: KeyboardEvent): number {
  const earlier = firstPress.get(event)
  return earlier ? pressedAt(earlier) : event.timeStamp
}

const modifiers = new Set(['Shift', 'Control', 'Alt', 'AltGraph', 'Meta', 'CapsLock', 'Dead'])

/** Whether this key is only a modifier for the next key press. */
export const isModifier = (event: KeyboardEvent): boolean => modifiers.has(event.key) || event.isComposing

/** Registers `hear` for every key, at its place in `order`. Returns a function that removes it. */
export function hearKeys(as: KeyListener, hear: HearKey): () => void {
  if (listeners.size === 0) window.addEventListener('keydown', onKeyDown, { capture: true })
  listeners.set(as, hear)
  return () => {
    if (listeners.get(as) === hear) listeners.delete(as)
    if (listeners.size === 0) window.removeEventListener('keydown', onKeyDown, { capture: true })
  }
}

const withdrawn = new WeakSet<Event>()

/** Marks these keys as scanner input, so that they are not replayed by any listener that has queued them. */
export function withdraw(events: readonly KeyboardEvent[]): void {
  for (const event of events) withdrawn.add(event)
  forgetKeys()
}

/**
 * Replays a key that the listener `by` intercepted. The key goes to the later listeners and then to the focused element.
 * The browser's default action is emulated.
 */
export function pressAgain(event: KeyboardEvent, by: KeyListener): void {
  if (withdrawn.has(event)) return
  const again = new KeyboardEvent('keydown', event)
  firstPress.set(again, event)
  heardBy.set(again, order.indexOf(by) + 1)
  // Look up the focus twice, because a listener may move it to the field that should receive the key.
  const focused = () => document.activeElement ?? document.body
  if (focused().dispatchEvent(again)) actAsBrowser(again, focused())
}

function actAsBrowser({ key, ctrlKey, altKey, metaKey, shiftKey }: KeyboardEvent, focused: Element) {
  // Ctrl+Alt is AltGr, which types characters.
  if (ctrlKey !== altKey || metaKey) return
  if (key === 'Tab') moveFocus(focused, shiftKey ? -1 : 1)
  else if (key === 'Enter' && focused instanceof HTMLElement && focused.matches('button, a')) focused.click()
  else if (key === 'Enter' && focused instanceof HTMLInputElement) focused.form?.requestSubmit()
  // If no field has the focus, the browser would type where the caret was last.
  else if (!focused.matches(textFields)) return
  // `execCommand` is the only way to insert text that supports undo and fires the field's input events.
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
