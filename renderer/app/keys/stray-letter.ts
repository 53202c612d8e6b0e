import type { ChordEvent } from '../../ui/chord'

/** What takes letters itself. A field for sums does not, and the hall's drawing board is a field. */
const fields =
  'input:not([type=checkbox], [type=radio], [data-digits-only]), textarea, select, [role=menu], [role=menu] *'
const overScreen = '[role$=dialog], [data-takes-letters]'

/** Whether a key types a letter. Ctrl and Alt together are AltGr. */
const isLetter = ({ key, ctrlKey, altKey, metaKey }: ChordEvent): boolean =>
  /^\p{L}$/u.test(key) && ctrlKey === altKey && !metaKey

/** Whether nothing would take a letter now. */
export const isOutsideFields = (): boolean =>
  !document.activeElement?.matches(fields) && !document.querySelector(overScreen)

/** Whether a key types a letter that no field would get. */
export const isStrayLetter = (press: ChordEvent): boolean => isLetter(press) && isOutsideFields()
