import { pressAgain } from '../../ui/heard-keys'
import type { Recognised } from './recognise'

/** A control that characters change. */
export type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

const fields = 'textarea, select, input:not([type=radio], [type=checkbox], [type=range], [type=file])'

export const focusedField = (): Field | undefined =>
  document.activeElement?.matches(fields) ? (document.activeElement as Field) : undefined

/** Notes what a field holds. @returns a function that puts that back, with the caret or selection */
export function remember(field: Field): () => void {
  const { value } = field
  const { selectionStart = null, selectionEnd = null } = field as Partial<HTMLInputElement>
  return () => {
    if (field.value !== value) setValue(field, value)
    if (selectionStart !== null && 'setSelectionRange' in field)
      field.setSelectionRange(selectionStart, selectionEnd)
  }
}

/** What a field asks for with `data-takes-scans`. Any other scan is handled as if the field had no focus. */
const wanted: Record<string, readonly Recognised['is'][] | undefined> = {
  order: ['order'],
  'known-code': ['gift', 'voucher'],
  // Gift cards that are bought ready printed often carry a product's number.
  'any-code': ['gift', 'voucher', 'code', 'product'],
  test: ['test', 'code', 'text', 'other', 'product'],
}

export const takesScans = (field: Field): boolean => field.dataset.takesScans !== undefined

/**
 * Puts a code into the focused field, in place of its text, if the field asks for such a code. A field with `data-scan-enters`
 * then gets Enter, whatever the scanner ends with.
 * @returns whether the field took it
 */
export async function fill({ is, code }: Recognised): Promise<boolean> {
  const field = focusedField()
  if (!field || !wanted[field.dataset.takesScans ?? '']?.includes(is)) return false
  setValue(field, code)
  // React renders the new value first.
  await Promise.resolve()
  if (field.dataset.scanEnters !== undefined)
    pressAgain(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }), 'next-screen')
  return true
}

/** Changes a field as if by hand. */
function setValue(field: Field, value: string) {
  // Uses the prototype's setter: React's own would record the value as known, and skip `onChange`.
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(field), 'value')?.set?.call(field, value)
  field.dispatchEvent(new Event(field instanceof HTMLSelectElement ? 'change' : 'input', { bubbles: true }))
}
