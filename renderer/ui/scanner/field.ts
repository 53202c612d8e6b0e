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

/** Changes a field as if by hand. */
export function setValue(field: Field, value: string) {
  // Uses the prototype's setter: React's own would record the value as known, and skip `onChange`.
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(field), 'value')?.set?.call(field, value)
  field.dispatchEvent(new Event(field instanceof HTMLSelectElement ? 'change' : 'input', { bubbles: true }))
}
