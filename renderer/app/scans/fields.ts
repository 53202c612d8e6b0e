import { pressAgain } from '../../ui/heard-keys'
import type { ScannerBurst } from '../../ui/scanner/bursts'
import { type ScanTargetField, focusedField, setValue } from '../../ui/scanner/field'
import { guess, type Recognised } from './recognise'

/** What a field asks for with `data-takes-scans`. Any other scan is handled as if the field had no focus. */
const wanted: Record<string, readonly Recognised['is'][] | undefined> = {
  order: ['order'],
  'known-code': ['gift', 'voucher'],
  // Gift cards that are bought ready printed often carry a product's number.
  'any-code': ['gift', 'voucher', 'code', 'product'],
  test: ['test', 'code', 'text', 'other', 'product'],
}

/** Whether the focused field waits for a gift card or a voucher, and the venue has none with this code. */
export const isUnknownCard = ({ is }: Recognised): boolean =>
  focusedField()?.dataset.takesScans === 'known-code' && (is === 'code' || is === 'product')

/** Whether fast keys without Enter or Tab were a scan: the field asks for one, or they look like a barcode. */
export const isScanIn = (field: ScanTargetField, scan: ScannerBurst): boolean =>
  field.dataset.takesScans !== undefined || !['code', 'text', 'other'].includes(guess(scan).is)

/**
 * Puts a code into the focused field, in place of its text, if the field asks for such a code. One with `data-awaits-scan`
 * needs no focus. One with `data-scan-enters` then gets Enter, whatever the scanner ends with.
 * @returns whether the field took it
 */
export async function fill({ is, code }: Recognised): Promise<boolean> {
  const field = [focusedField(), document.querySelector<ScanTargetField>('[data-awaits-scan]')].find(field =>
    wanted[field?.dataset.takesScans ?? '']?.includes(is),
  )
  if (!field) return false
  setValue(field, code)
  // React renders the new value first.
  await Promise.resolve()
  if (field.dataset.scanEnters !== undefined)
    pressAgain(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }), 'next-screen')
  return true
}
