import { type Chord, chordOf, type ChordEvent } from '../../../ui/chord'
import type { FocusPlace } from '../../../ui/focus-place'
import { type KeyCommandName, type KeyRow, keyTable } from './key-table'

/** A command of the table, given by one of its keys. */
export interface KeyCommand {
  does: KeyCommandName
  key: string
  /** Which of the command's keys it was: 0 for F1 among the price keys. */
  at: number
}

type KeyPress = ChordEvent & Pick<KeyboardEvent, 'repeat'>

const rows: readonly (KeyRow & { does: KeyCommandName })[] = keyTable
const byChord = new Map(rows.flatMap(row => row.keys.map((key: string, at) => [key, { row, at }] as const)))
const furthest: Record<FocusPlace, number> = { page: 0, control: 1, text: 2, apart: 3 }

/** The command of a key, or undefined when it is not the counter's. */
export function commandOf(press: KeyPress, focus: FocusPlace): KeyCommand | undefined {
  const found = byChord.get(chordOf(press))
  if (!found || furthest[focus] > furthest[found.row.reach]) return undefined
  // Holding a key down must not sell twice.
  if (press.repeat && !found.row.repeats) return undefined
  return { does: found.row.does, key: press.key, at: found.at }
}

/** The row of a command. */
export function rowOf(does: KeyCommandName): KeyRow & { does: KeyCommandName } {
  const row = rows.find(row => row.does === does)
  if (!row) throw new Error(`No key does ${does}`)
  return row
}

/** The key that stands beside a command's button. */
export const keyOf = (does: KeyCommandName): Chord => rowOf(does).keys[0]

/**
 * Browser shortcuts to suppress: help, find, reload, the address bar, caret browsing, the menu. The counter uses these
 * keys, or a slip onto one would end the page in the middle of a sale. F11 is left to the system.
 */
const browsersOwn = new Set(
  [...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10].flatMap(n => [`F${n}`, `Shift+F${n}`, `Ctrl+F${n}`])].filter(
    // The system closes windows with it.
    chord => chord !== 'Ctrl+F4',
  ),
)

/** Whether the page keeps the browser from acting on a key, whatever the counter does with it. */
export function isKeptFromBrowser(press: ChordEvent): boolean {
  const chord = chordOf(press)
  return browsersOwn.has(chord) || (byChord.has(chord) && /^(Ctrl|Alt)\+/.test(chord))
}
