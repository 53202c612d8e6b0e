import { TextField, type TextFieldProps } from './field'

/** A text field for a whole number; `typedCount` parses it. */
export function NumberField(field: TextFieldProps) {
  return <TextField inputMode="numeric" autoComplete="off" {...field} className="figures text-right" />
}

/** Parses `1200` or `1,200`. @returns undefined for anything but a non-negative whole number, such as `12,5` */
export function typedCount(typed: string): number | undefined {
  const text = typed.trim()
  return /^(\d{1,9}|\d{1,3}(,\d{3}){1,2})$/.test(text) ? Number(text.replaceAll(',', '')) : undefined
}
