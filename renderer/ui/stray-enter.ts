/*
 * Enter submits searches and forms, but it also confirms payments. An Enter pressed before the user has seen the screen
 * must not move money, so every action that moves money checks here first.
 */

/** This is too little time to read a screen or charge a card. */
const slipMs = 700

/** After this long, the user is assumed to have noticed that a key did nothing. */
const ignoredForMs = 10_000

const strays = new WeakSet<Event>()
const typedPast = new WeakSet<Event>()
/** The time of the last Enter or F9, provided that no key press or click has followed. */
let leadAt: number | undefined
/** The time of the last ignored key, provided that only digits have been typed since. */
let ignoredAt: number | undefined
/** The time of the last unexpected message, or of the last key of a sale that was typed past it without a pause. */
let surprisedAt: number | undefined
let handled: KeyboardEvent | undefined

/** Treats the next Enter as deliberate, whatever keys came before. Called after a click or a scan. */
export function forgetKeys(): void {
  leadAt = undefined
  ignoredAt = undefined
  surprisedAt = undefined
}

/** Records the key being handled. @param first the original event, if the key was queued and is being replayed */
export function noteKey(event: KeyboardEvent, first?: KeyboardEvent): void {
  const { key, ctrlKey, metaKey, timeStamp } = event
  const isEnter = key === 'Enter' && !ctrlKey && !metaKey
  const isHasty = first ? strays.has(first) : leadAt !== undefined && timeStamp - leadAt < slipMs
  const wasIgnored = ignoredAt !== undefined && timeStamp - ignoredAt < ignoredForMs
  if (isEnter && (isHasty || wasIgnored)) strays.add(event)
  handled = event
  // An amount typed after an ignored key was meant for the action that the key failed to start.
  const isDigit = /^[\d.,]$/.test(key)
  ignoredAt = wasIgnored && isDigit ? timeStamp : undefined
  const isUnread = first
    ? typedPast.has(first)
    : surprisedAt !== undefined && timeStamp - surprisedAt < slipMs
  if (isUnread) typedPast.add(event)
  if (!first) {
    leadAt = isEnter || key === 'F9' ? timeStamp : undefined
    // Ctrl and Alt begin the shortcut of a payment method.
    const goesOn = isDigit || isEnter || /^(F\d+|Control|Alt)$/.test(key)
    surprisedAt = isUnread && goesOn ? Math.max(timeStamp, surprisedAt ?? 0) : undefined
  }
  window.addEventListener('pointerdown', forgetKeys, { capture: true, once: true })
}

/** The key that is being handled right now, if any. */
const currentKey = () => (handled?.eventPhase === Event.NONE ? undefined : handled)

/** Records that the current key was ignored. An Enter that follows it is meant for an action that never started. */
export function noteIgnoredKey(): void {
  ignoredAt = currentKey()?.timeStamp
}

/** Records that a message has appeared. It is unexpected unless it is the immediate response to a key. */
export function noteMessage(): void {
  if (!currentKey()) surprisedAt = performance.now()
}

/** Whether the user has neither paused nor clicked since an unexpected message appeared, as of the last key. */
export const isMessageUnread = (): boolean => surprisedAt !== undefined

const isCurrentIn = (keys: WeakSet<Event>) => {
  const key = currentKey()
  return key !== undefined && keys.has(key)
}

/** Whether the current key is an Enter pressed straight after Enter or F9, or after an ignored key. */
export const isStrayEnter = (): boolean => isCurrentIn(strays)

/** Whether the current key was pressed too soon after an unexpected message for the user to have read it. */
export const isTypedPastMessage = (): boolean => isCurrentIn(typedPast)
