/*
 * A scanner sends positions of keys, and the computer's layout turns them into characters. Scanners are delivered with
 * the positions of a US keyboard, and some are set to the computer's layout. The page cannot ask which, so it reads the
 * keys in both ways.
 */

/** One key going down. `key` is what the layout made of it; `code` is its position. */
export type Stroke = Pick<
  KeyboardEvent,
  'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'altKey' | 'metaKey' | 'repeat' | 'timeStamp'
>

/** What each position types on a US keyboard: alone, and with Shift. */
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

/** What a key would be in a scan. A `filler` stands within or after a code, and is no part of it. */
export function roleOf(stroke: Stroke): 'modifier' | 'character' | 'end' | 'filler' | 'other' {
  const { key, code, ctrlKey, altKey, metaKey, repeat } = stroke
  if (modifiers.has(key)) return 'modifier'
  if (repeat || metaKey) return 'other'
  // Control characters arrive as Ctrl+J (line feed), Ctrl+M (carriage return) and Ctrl+] (between a product's fields).
  if (ctrlKey && !altKey) {
    if (['KeyJ', 'KeyM'].includes(code) || ['j', 'm'].includes(key)) return 'end'
    return code === 'BracketRight' ? 'filler' : 'other'
  }
  // AltGr and Option type signs, such as the German `]`. With a letter or digit, Alt is a shortcut.
  if (altKey) return /^[^\p{L}\d]$/u.test(key) ? 'character' : 'other'
  if (key === 'Enter' || key === 'Tab' || code === 'Enter') return 'end'
  // Some scanners send a line feed as this key.
  if (key === 'ArrowDown') return 'filler'
  // A dead key is a character too. Layouts that put Escape or the like on a letter's position are not.
  return key.length === 1 || (code in usKeys && /^(Dead|Process|.{1,2})$/.test(key)) ? 'character' : 'other'
}

/** How a scanner may be set, and how its keys are read then. */
const ways = {
  /** To the computer's layout. Shift alone says which letters are capitals, whatever Caps Lock made of them. */
  layout: ({ key, code, shiftKey }: Stroke) => {
    if (key.length > 1) return ''
    if (code === '') return key
    return (shiftKey ? key.toUpperCase() : key.toLowerCase()).charAt(0)
  },
  /** As it was delivered. */
  us: (stroke: Stroke): string => usKeys[stroke.code]?.[Number(stroke.shiftKey)] ?? ways.layout(stroke),
  /** To the computer's layout, where Caps Lock is on and shifts the row of digits too, as in German and French Windows. */
  locked: (stroke: Stroke): string => {
    const digit = /^Digit(\d)$/.exec(stroke.code)?.[1]
    if (digit === undefined || stroke.altKey) return ways.layout(stroke)
    // A key that typed its digit meant its sign. Codes have only these two of the French row.
    return (stroke.key === digit && { 6: '-', 8: '_' }[digit]) || digit
  },
}

export type ScanDecoding = keyof typeof ways

export interface DecodedScan {
  way: ScanDecoding
  text: string
}

/** The kind of barcode, which a scanner may send first (ISO/IEC 15424): `]Q1` for QR, `]C0` for Code 128, `]E0` for EAN. */
const symbology = /^\][a-z][\da-z]/i

/** Every text that the scanner may have meant, each once. `likely` comes first. */
export function readingsOf(strokes: readonly Stroke[], likely: ScanDecoding = 'layout'): DecodedScan[] {
  const isLocked = strokes.some(({ key, shiftKey }) => (shiftKey ? /^[a-z]$/ : /^[A-Z]$/).test(key))
  const possible: ScanDecoding[] = isLocked ? ['layout', 'us', 'locked'] : ['layout', 'us']
  return possible
    .sort((one, other) => Number(other === likely) - Number(one === likely))
    .map(way => ({ way, text: strokes.map(ways[way]).join('').replace(symbology, '').trim() }))
    .filter(({ text }, at, all) => all.findIndex(other => other.text === text) === at)
}
