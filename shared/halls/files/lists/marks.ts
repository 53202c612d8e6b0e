import { folded } from '../../../base/folded'
import { type HoldKind, holdKind } from '../../../selling/block'
import type { DraftSeatMarks } from '../draft'
import type { Reading } from '../reading'
import type { SeatListEntry } from './entries'

const holdWords: Record<HoldKind, RegExp> = {
  artist: /artist|kunstler|mitwirkende/,
  press: /press/,
  technical: /techni/,
  access: /access|barriere/,
  quota: /quota|seller|kontingent|verkaufsstelle/,
  house: /house|haus|dienst/,
}

const isYes = (text: string) => /^(y|yes|j|ja|x|1|true|wahr|[✓✔☑])$/i.test(text)
const isNo = (text: string) => /^(n|no|nein|0|false|falsch|none|keine|)$/i.test(text)

/** On a line with several seats, `1` may be a count rather than a yes. */
const saysYes = ({ seat = '' }: SeatListEntry, cell = '') =>
  isYes(cell) && (cell !== '1' || /^\w+$/.test(seat))

/** The yes/no columns for seat types. The first yes wins. */
const kindColumns = [
  ['isWheelchair', 'wheelchair'],
  ['isCompanion', 'companion'],
  ['isRestricted', 'restricted-view'],
] as const

/**
 * The yes/no columns may hold other values, such as a count or a reason. The plan ignores those cells, as well as any yes
 * after the first.
 */
export function unusedAnswersIn(entry: SeatListEntry): string[] {
  const yeses = kindColumns.filter(([column]) => saysYes(entry, entry[column]))
  const cells = [...kindColumns.map(([column]) => entry[column]), entry.isHouse]
  const place = [entry.row ?? entry.table, entry.seat].filter(Boolean).join(' ')
  return [
    ...cells.filter((cell = '') => !saysYes(entry, cell) && !isNo(cell)),
    ...yeses.slice(1).map(([column]) => `${place}: ${entry[column]}`),
  ].flatMap(cell => cell ?? [])
}

/** The seat attributes on a line, other than the position and the type column. @returns undefined if the line is rejected */
export function marksOf(entry: SeatListEntry, reading: Reading): DraftSeatMarks | undefined {
  const { door, note, hold, grade, line } = entry
  const held = hold && folded(hold)
  const named = held ? holdKind.options.findLast(one => holdWords[one].test(held)) : undefined
  const heldFor = named ?? (isYes(hold ?? '') || saysYes(entry, entry.isHouse) ? 'house' : undefined)
  const [, kind] = kindColumns.find(([column]) => saysYes(entry, entry[column])) ?? []
  const wrong = [
    held && !named && !isYes(held) && !isNo(held) && hold,
    grade && !/^[1-5]$/.test(grade) && grade,
  ].find(Boolean)
  if (wrong) return void reading.reject('bad-value', wrong, line)
  if (door && door.length > 20) return void reading.reject('too-long', door, line)
  return {
    ...(door && { door }),
    ...(note && { viewNote: note.slice(0, 80) }),
    ...(grade && { grade: Number(grade) }),
    ...(heldFor && { heldFor }),
    ...(kind && { kind }),
  }
}
