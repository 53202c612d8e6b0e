/*
 * A scanner sends key positions, which the computer's layout turns into characters. Scanners default to the US layout,
 * but some are configured to match the computer's. The page cannot detect which, so it reads the keys both ways.
 */

/** One key press. `key` is the character in the current layout; `code` is the physical position. */
export type Stroke = Pick<
  KeyboardEvent,
  'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'altKey' | 'metaKey' | 'repeat' | 'timeStamp'
>

/** The characters that each key position types on a US keyboard, without and with Shift. */
const usKeys: Record<string, string | undefined> = {
  ...Object.fromEntries(
    [...'abcdefghijklmnopqrstuvwxyz'].map(a => [`Key${a.toUpperCase()}`, a + a.toUpperCase()]),
  ),
  ...Object.fromEntries([...')!@#$%^&*('].map((sign, digit) => [`Digit${digit}`, digit + sign])),
  Backquote: '`~',
  Minus: '-_',
  Equal: '=+',
  BracketLeft: '[{',
  BracketRight: ']}',
  Backslash: '\\|',
  Semicolon: ';:',
  Quote: `'"`,
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
}

const modifiers = new Set(['Shift', 'CapsLock', 'Alt', 'AltGraph', 'Control', 'Meta'])

/** A key's role if it is part of a scan. A `filler` appears within or after a code, but is not part of it. */
export function roleOf(stroke: Stroke): 'modifier' | 'character' | 'end' | 'filler' | 'other' {
  const { key, code, ctrlKey, altKey, metaKey, repeat } = stroke
  if (modifiers.has(key)) return 'modifier'
  if (repeat || metaKey) return 'other'
  // Control characters arrive as Ctrl+J (line feed), Ctrl+M (carriage return) and Ctrl+] (between a product's fields).
  if (ctrlKey && !altKey) {
    if (['KeyJ', 'KeyM'].includes(code) || ['j', 'm'].includes(key)) return 'end'
    return code === 'BracketRight' ? 'filler' : 'other'
  }
  // AltGr and Option type symbols, such as the German `]`. Alt with a letter or digit is a shortcut.
  if (altKey) return /^[^\p{L}\d]$/u.test(key) ? 'character' : 'other'
  if (key === 'Enter' || key === 'Tab' || code === 'Enter') return 'end'
  // Some scanners send a line feed as this key.
  if (key === 'ArrowDown') return 'filler'
  // A dead key counts as a character. Escape and similar keys do not, even if the layout maps them to a letter's
  // position.
  return key.length === 1 || (code in usKeys && /^(Dead|Process|.{1,2})$/.test(key)) ? 'character' : 'other'
}

/** The possible scanner configurations, and how to decode the keys for each. */
const ways = {
  /** The computer's layout. Only Shift determines the case; Caps Lock is ignored. */
  layout: ({ key, code, shiftKey }: Stroke) => {
    if (key.length > 1) return ''
    if (code === '') return key
    return (shiftKey ? key.toUpperCase() : key.toLowerCase()).charAt(0)
  },
  /** The factory default, a US layout. */
  us: (stroke: Stroke): string => usKeys[stroke.code]?.[Number(stroke.shiftKey)] ?? ways.layout(stroke),
  /**
   * The computer's layout with Caps Lock on, for systems where Caps Lock also shifts the digit row, such as German and
   * French Windows.
   */
  locked: (stroke: Stroke): string => {
    const digit = /^Digit(\d)$/.exec(stroke.code)?.[1]
    if (digit === undefined || stroke.altKey) return ways.layout(stroke)
    // If the key produced a digit, the scanner meant its symbol. Codes use only these two symbols from the French digit
    // row.
    return (stroke.key === digit && { 6: '-', 8: '_' }[digit]) || digit
  },
}

export type ScanDecoding = keyof typeof ways

export interface DecodedScan {
  way: ScanDecoding
  text: string
}

/** The barcode type prefix that some scanners send (ISO/IEC 15424): `]Q1` for QR, `]C0` for Code 128, `]E0` for EAN. */
const symbology = /^\][a-z][\da-z]/i

/** All distinct readings of the scanned keys, with `likely` first. */
export function readingsOf(strokes: readonly Stroke[], likely: ScanDecoding = 'layout'): DecodedScan[] {
  const isLocked = strokes.some(({ key, shiftKey }) => (shiftKey ? /^[a-z]$/ : /^[A-Z]$/).test(key))
  const possible: ScanDecoding[] = isLocked ? ['layout', 'us', 'locked'] : ['layout', 'us']
  return possible
    .sort((one, other) => Number(other === likely) - Number(one === likely))
    .map(way => ({ way, text: strokes.map(ways[way]).join('').replace(symbology, '').trim() }))
    .filter(({ text }, at, all) => all.findIndex(other => other.text === text) === at)
}
