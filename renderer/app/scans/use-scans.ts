import { useEffect, useRef } from 'react'
import { hearKeys, pressAgain } from '../../ui/heard-keys'
import { createBursts, type Heard, longestGapMs } from './bursts'

/** Fields that ask for codes themselves. */
const takesScans = '[data-takes-scans]'
const textFields = 'input, textarea, select, [contenteditable="true"]'

/**
 * Listens for a barcode scanner on every screen, ahead of all other key listeners. Keys that turn out to be a person's
 * are passed on a moment later, in order. In a text field, characters appear at once and are removed if they were a
 * scan.
 */
export function useScans(onScan: (code: string) => void): void {
  const latest = useRef(onScan)
  latest.current = onScan
  useEffect(() => listen(code => latest.current(code)), [])
}

function listen(onScan: (code: string) => void): () => void {
  const bursts = createBursts()
  let kept: KeyboardEvent[] = []
  let field: FieldBefore | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  const act = ({ release, scan }: Heard) => {
    const released = kept.slice(0, release)
    kept = scan === undefined ? kept.slice(release) : []
    for (const event of released) pressAgain(event, 'scanner')
    if (scan === undefined) return
    restore(field)
    field = undefined
    onScan(scan)
  }

  const quiet = () => {
    const heard = bursts.quiet()
    // Text that arrives in a field without a final Enter may be meant for that field.
    if (kept.length > 0 || !document.activeElement?.matches(textFields)) act(heard)
  }

  const onKeyDown = (event: KeyboardEvent): boolean => {
    if (event.isComposing) return false
    const focused = document.activeElement
    if (focused?.matches(takesScans)) return false
    const isShortcut = event.ctrlKey || event.altKey || event.metaKey || event.repeat
    clearTimeout(timer)
    const all = bursts.press(isShortcut ? 'Unidentified' : event.key, event.timeStamp)
    // In a field, only input that ends with Enter is a scan.
    const isTyped = kept.length === 0 && event.key !== 'Enter' && focused?.matches(textFields)
    const heard: Heard = isTyped ? { release: 0, isTaken: all.isTaken } : all
    act(heard)
    if (!heard.isTaken) return false
    timer = setTimeout(() => quiet(), longestGapMs + 5)
    const isCharacter = heard.scan === undefined
    if (isCharacter && focused?.matches(textFields)) {
      // At the first character, remember the field's value, to restore it if this is a scan.
      if (kept.length === 0 && field?.element !== focused) field = undefined
      if (!isBurstOn(event, field)) field = before(focused, event)
      else field = field && { ...field, lastAt: event.timeStamp }
      return false
    }
    if (isCharacter) kept.push(event)
    return true
  }
  const stopHearing = hearKeys('scanner', onKeyDown)
  return () => {
    clearTimeout(timer)
    stopHearing()
  }
}

/** A text field as it was before a burst of characters. */
interface FieldBefore {
  element: Element
  value: string | undefined
  lastAt: number
}

function before(element: Element, { timeStamp }: KeyboardEvent): FieldBefore {
  const value =
    element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement ? element.value : undefined
  return { element, value, lastAt: timeStamp }
}

const isBurstOn = ({ timeStamp }: KeyboardEvent, field: FieldBefore | undefined) =>
  field !== undefined && timeStamp - field.lastAt <= longestGapMs

/** Removes a scan from the field it was typed into, and fires `input` as if it had been deleted by hand. */
function restore(field: FieldBefore | undefined) {
  const { element, value } = field ?? {}
  if (value === undefined) return
  const own =
    element instanceof HTMLInputElement
      ? HTMLInputElement.prototype
      : element instanceof HTMLTextAreaElement
        ? HTMLTextAreaElement.prototype
        : undefined
  if (!own || !element) return
  // Uses the prototype's setter: React's own would record the value as known, and skip `onChange`.
  Object.getOwnPropertyDescriptor(own, 'value')?.set?.call(element, value)
  element.dispatchEvent(new Event('input', { bubbles: true }))
}
