/** A control that characters change. */
export type ScanTargetField = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

const fields = 'textarea, select, input:not([type=radio], [type=checkbox], [type=range], [type=file])'

export const focusedField = (): ScanTargetField | undefined =>
  document.activeElement?.matches(fields) ? (document.activeElement as ScanTargetField) : undefined

/** Notes what a field holds. @returns a function that puts that back, with the caret or selection */
export function remember(field: ScanTargetField): () => void {
  const { value } = field
  const { selectionStart = null, selectionEnd = null } = field as Partial<HTMLInputElement>
  return () => {
    if (field.value !== value) setValue(field, value)
    if (selectionStart !== null && 'setSelectionRange' in field)
      field.setSelectionRange(selectionStart, selectionEnd)
  }
}

/** Changes a field as if by hand. */
export function setValue(field: ScanTargetField, value: string) {
  // Uses the prototype's setter: React's own would record the value as known, and skip `onChange`.
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(field), 'value')?.set?.call(field, value)
  field.dispatchEvent(new Event(field instanceof HTMLSelectElement ? 'change' : 'input', { bubbles: true }))
}
