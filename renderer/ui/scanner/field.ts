/** A form control that typing can change. */
export type ScanTargetField = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

const fields = 'textarea, select, input:not([type=radio], [type=checkbox], [type=range], [type=file])'

export const focusedField = (): ScanTargetField | undefined =>
  document.activeElement?.matches(fields) ? (document.activeElement as ScanTargetField) : undefined

/** Saves a field's value. @returns a function that restores it, along with the caret or selection */
export function remember(field: ScanTargetField): () => void {
  const { value } = field
  const { selectionStart = null, selectionEnd = null } = field as Partial<HTMLInputElement>
  return () => {
    if (field.value !== value) setValue(field, value)
    if (selectionStart !== null && 'setSelectionRange' in field)
      field.setSelectionRange(selectionStart, selectionEnd)
  }
}

/** Sets a field's value as if the user had typed it. */
export function setValue(field: ScanTargetField, value: string) {
  // Use the prototype's setter, because React's setter would record the value as already seen and skip `onChange`.
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(field), 'value')?.set?.call(field, value)
  field.dispatchEvent(new Event(field instanceof HTMLSelectElement ? 'change' : 'input', { bubbles: true }))
}
