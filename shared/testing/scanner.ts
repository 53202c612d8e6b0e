/** Simulates the key events that a page receives from a barcode scanner under a given keyboard layout. */

const positions = [
  ...['Backquote', ...[...'1234567890'].map(digit => `Digit${digit}`), 'Minus', 'Equal'],
  ...[...[...'QWERTYUIOP'].map(letter => `Key${letter}`), 'BracketLeft', 'BracketRight', 'Backslash'],
  ...[...[...'ASDFGHJKL'].map(letter => `Key${letter}`), 'Semicolon', 'Quote'],
  ...[...[...'ZXCVBNM'].map(letter => `Key${letter}`), 'Comma', 'Period', 'Slash'],
]

const dead = '◌'

/** The character that each key produces, without and with Shift, as reported by libxkbcommon. */
const layouts = {
  us: ["`1234567890-=qwertyuiop[]\\asdfghjkl;'zxcvbnm,./", '~!@#$%^&*()_+QWERTYUIOP{}|ASDFGHJKL:"ZXCVBNM<>?'],
  german: [
    '◌1234567890ß◌qwertzuiopü+#asdfghjklöäyxcvbnm,.-',
    `°!"§$%&/()=?◌QWERTZUIOPÜ*'ASDFGHJKLÖÄYXCVBNM;:_`,
  ],
  swiss: [
    "§1234567890'◌qwertzuiopü◌$asdfghjklöäyxcvbnm,.-",
    '°+"*ç%&/()=?◌QWERTZUIOPè!£ASDFGHJKLéàYXCVBNM;:_',
  ],
  french: [
    `²&é"'(-è_çà)=azertyuiop◌$*qsdfghjklmùwxcvbn,;:!`,
    '~1234567890°+AZERTYUIOP◌£µQSDFGHJKLM%WXCVBN?./§',
  ],
  czech: [
    ';+ěščřžýáíé=◌qwertzuiopú)◌asdfghjklů§yxcvbnm,.-',
    `◌1234567890%◌QWERTZUIOP/('ASDFGHJKL"!YXCVBNM?:_`,
  ],
  turkish: [
    '"1234567890*-qwertyuıopğü,asdfghjklşizxcvbnmöç.',
    "é!'^+%&/()=?_QWERTYUIOPĞÜ;ASDFGHJKLŞİZXCVBNMÖÇ:",
  ],
  dvorak: [
    "`1234567890[]',.pyfgcrl/=\\aoeuidhtns-;qjkxbmwvz",
    '~!@#$%^&*(){}"<>PYFGCRL?+|AOEUIDHTNS_:QJKXBMWVZ',
  ],
  russian: [
    'ё1234567890-=йцукенгшщзхъ\\фывапролджэячсмитьбю.',
    'Ё!"№;%:?*()_+ЙЦУКЕНГШЩЗХЪ/ФЫВАПРОЛДЖЭЯЧСМИТЬБЮ,',
  ],
  greek: [
    "`1234567890-=;ςερτυθιοπ[]\\ασδφγηξκλ◌'ζχψωβνμ,./",
    '~!@#$%^&*()_+:ΣΕΡΤΥΘΙΟΠ{}|ΑΣΔΦΓΗΞΚΛ◌"ΖΧΨΩΒΝΜ<>?',
  ],
} as const

export type KeyboardLayout = keyof typeof layouts
export const layoutNames = Object.keys(layouts) as KeyboardLayout[]

export interface Scanner {
  /** The computer's layout. */
  computer?: KeyboardLayout
  /** The layout that the scanner is set to. The factory default is `us`. */
  setTo?: KeyboardLayout
  /** Caps Lock is on. On German and French Windows, it also shifts the number row (`digits`). */
  capsLock?: 'letters' | 'digits'
}

export interface ScannerKey {
  key: string
  code: string
  shiftKey: boolean
  ctrlKey: boolean
  altKey: boolean
}

const plain = { shiftKey: false, ctrlKey: false, altKey: false }
const controls: Record<string, ScannerKey> = {
  '\r': { ...plain, key: 'Enter', code: 'Enter' },
  '\t': { ...plain, key: 'Tab', code: 'Tab' },
  '\n': { ...plain, key: 'j', code: 'KeyJ', ctrlKey: true },
  '\x1d': { ...plain, key: ']', code: 'BracketRight', ctrlKey: true },
  ' ': { ...plain, key: ' ', code: 'Space' },
}

/** The key events for `text`, which includes the scanner's prefix and suffix, as in `]Q1T01-000001\r\n`. */
export function keysOf(
  text: string,
  { computer = 'us', setTo = 'us', capsLock }: Scanner = {},
): ScannerKey[] {
  return [...text].map(character => {
    const control = controls[character]
    if (control) return control
    const shiftKey = !layouts[setTo][0].includes(character)
    const at = layouts[setTo][shiftKey ? 1 : 0].indexOf(character)
    const code = positions[at]
    // A character that is in neither list is typed with AltGr.
    if (!code) return { ...plain, key: character, code: 'Digit9', ctrlKey: true, altKey: true }
    const isLocked =
      capsLock &&
      (code.startsWith('Digit') ? capsLock === 'digits' : /\p{L}/u.test(layouts[computer][0].charAt(at)))
    const key = layouts[computer][shiftKey === Boolean(isLocked) ? 0 : 1].charAt(at)
    return { ...plain, key: key === dead ? 'Dead' : key, code, shiftKey }
  })
}
