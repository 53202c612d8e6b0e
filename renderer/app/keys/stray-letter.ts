import type { ChordEvent } from '../../ui/chord'

/** Elements that handle letter keys themselves. Amount fields do not, and the hall editor's canvas is treated as a field. */
const fields =
  'input:not([type=checkbox], [type=radio], [data-digits-only]), textarea, select, [role=menu], [role=menu] *'
const overScreen = '[role$=dialog], [data-takes-letters]'

/** Whether a key press types a letter. Ctrl+Alt counts as AltGr. */
const isLetter = ({ key, ctrlKey, altKey, metaKey }: ChordEvent): boolean =>
  /^\p{L}$/u.test(key) && ctrlKey === altKey && !metaKey

/** Whether no element would currently handle a letter key. */
export const isOutsideFields = (): boolean =>
  !document.activeElement?.matches(fields) && !document.querySelector(overScreen)

/** Whether a key press types a letter that no field would receive. */
export const isStrayLetter = (press: ChordEvent): boolean => isLetter(press) && isOutsideFields()
