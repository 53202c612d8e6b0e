import { pressAgain } from '../../ui/heard-keys'
import type { ScannerBurst } from '../../ui/scanner/bursts'
import { focusedField, type ScanTargetField, setValue } from '../../ui/scanner/field'
import { guess, type Recognised } from './recognise'

/** The scans accepted for each value of `data-takes-scans`. Any other scan is handled as if the field were not focused. */
const wanted: Record<string, readonly Recognised['is'][] | undefined> = {
  order: ['order'],
  'known-code': ['gift', 'voucher'],
  // Pre-printed gift cards often have a product barcode.
  'any-code': ['gift', 'voucher', 'code', 'product'],
  test: ['test', 'code', 'text', 'other', 'product'],
}

/** Whether the focused field expects a gift card or voucher, but this code matches neither. */
export const isUnknownCard = ({ is }: Recognised): boolean =>
  focusedField()?.dataset.takesScans === 'known-code' && (is === 'code' || is === 'product')

/** A burst of keys without Enter or Tab counts as a scan if the field expects a scan or the keys look like a barcode. */
export const isScanIn = (field: ScanTargetField, scan: ScannerBurst): boolean =>
  field.dataset.takesScans !== undefined || !['code', 'text', 'other'].includes(guess(scan).is)

/**
 * Replaces the focused field's text with a code, if the field accepts that kind of code. A field with `data-awaits-scan`
 * need not be focused. A field with `data-scan-enters` then receives Enter, regardless of the scanner's suffix.
 * @returns whether the field accepted the code
 */
export async function fill({ is, code }: Recognised): Promise<boolean> {
  const field = [focusedField(), document.querySelector<ScanTargetField>('[data-awaits-scan]')].find(field =>
    wanted[field?.dataset.takesScans ?? '']?.includes(is),
  )
  if (!field) return false
  setValue(field, code)
  // Let React render the new value first.
  await Promise.resolve()
  if (field.dataset.scanEnters !== undefined)
    pressAgain(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }), 'next-screen')
  return true
}
