import { type Chord, type ChordEvent, chordOf } from '../../../ui/chord'
import type { FocusPlace } from '../../../ui/focus-place'
import { type KeyCommandName, type KeyRow, keyTable } from './key-table'

/** A command from the key table, with the key that triggered it. */
export interface KeyCommand {
  does: KeyCommandName
  key: string
  /** The index of the pressed key among the command's keys, e.g. 0 for F1 among the price keys. */
  at: number
}

type KeyPress = ChordEvent & Pick<KeyboardEvent, 'repeat'>

const rows: readonly (KeyRow & { does: KeyCommandName })[] = keyTable
const byChord = new Map(rows.flatMap(row => row.keys.map((key: string, at) => [key, { row, at }] as const)))
const furthest: Record<FocusPlace, number> = { page: 0, control: 1, text: 2, apart: 3 }

/** The command for a key, or undefined if the counter does not handle it. */
export function commandOf(press: KeyPress, focus: FocusPlace): KeyCommand | undefined {
  const found = byChord.get(chordOf(press))
  if (!found || furthest[focus] > furthest[found.row.reach]) return undefined
  // Holding a key down must not sell twice.
  if (press.repeat && !found.row.repeats) return undefined
  return { does: found.row.does, key: press.key, at: found.at }
}

/** The key table's row for a command. */
export function rowOf(does: KeyCommandName): KeyRow & { does: KeyCommandName } {
  const row = rows.find(row => row.does === does)
  if (!row) throw new Error(`No key does ${does}`)
  return row
}

/** The shortcut shown next to a command's button. */
export const keyOf = (does: KeyCommandName): Chord => rowOf(does).keys[0]

const ways = ['own', 'card', 'split', 'gift', 'reserve', 'invoice'] as const

/** These commands take a payment or start one. */
export const paying: readonly KeyCommandName[] = ['confirm', ...ways]

/** These commands close the basket's open form. */
export const closesForm: readonly KeyCommandName[] = [
  ...ways,
  ...(['tray', 'handOver', 'noSale', 'waiting'] as const),
  ...(['buyer', 'donation', 'goods', 'season', 'voucher', 'reprice', 'putAside', 'houseSeats'] as const),
]

/**
 * Browser shortcuts to suppress: help, find, reload, the address bar, caret browsing and the menu. Either the counter
 * uses these keys, or pressing one by accident would leave the page in the middle of a sale. F11 is left to the system.
 */
const browsersOwn = new Set(
  [...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10].flatMap(n => [`F${n}`, `Shift+F${n}`, `Ctrl+F${n}`])].filter(
    // The system uses Ctrl+F4 to close windows.
    chord => chord !== 'Ctrl+F4',
  ),
)

/** Whether to suppress the browser's default action for a key, regardless of whether the counter handles it. */
export function isKeptFromBrowser(press: ChordEvent): boolean {
  const chord = chordOf(press)
  return browsersOwn.has(chord) || (byChord.has(chord) && /^(Ctrl|Alt)\+/.test(chord))
}
