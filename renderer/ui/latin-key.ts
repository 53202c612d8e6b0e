type LayoutKeyEvent = Pick<KeyboardEvent, 'key' | 'code'> &
  Partial<Pick<KeyboardEvent, 'altKey' | 'ctrlKey' | 'keyCode'>>

const takesText =
  'input:not([type=checkbox], [type=radio], [inputmode=decimal], [inputmode=numeric]), textarea'
const isInField = () => globalThis.document?.activeElement?.matches(takesText) ?? false
export const isMac = () => /^Mac/.test(globalThis.navigator?.platform ?? '')

/**
 * Returns the key's Latin letter if the key types Greek or Cyrillic, or types a symbol because a Mac's Option key is
 * held. Otherwise returns the typed character.
 *
 * @param isTyping whether the focus is in a text field, where a Mac uses Option to type `@`, `€` or `ç`
 */
export function latinKey(press: LayoutKeyEvent, { onMac = isMac(), isTyping = isInField() } = {}): string {
  const { key, code, altKey, ctrlKey, keyCode = 0 } = press
  const atItsPlace = /^Key([A-Z])$/.exec(code)?.[1]
  const isOption = onMac && altKey && !ctrlKey
  if (isOption && isTyping) return key
  if (isOption)
    // The legacy `keyCode` follows the layout, so the key marked Z is Z on a German keyboard too. A dead key has no such
    // code.
    return (keyCode >= 65 && keyCode <= 90 ? String.fromCharCode(keyCode) : atItsPlace) ?? key
  const isOther = /^\p{L}$/u.test(key) && !/^\p{Script=Latin}$/u.test(key)
  return (isOther && atItsPlace) || key
}
