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

/** In a line of several seats, `1` may count them. */
const saysYes = ({ seat = '' }: SeatListEntry, cell = '') => isYes(cell) && (cell !== '1' || /^\w+$/.test(seat))

/** The columns that say yes or no to a kind of seat. The first yes counts. */
const kindColumns = [
  ['isWheelchair', 'wheelchair'],
  ['isCompanion', 'companion'],
  ['isRestricted', 'restricted-view'],
] as const

/** Such columns may hold something else, such as a count or a reason. The plan does not use those cells, nor a second yes. */
export function unusedAnswersIn(entry: SeatListEntry): string[] {
  const yeses = kindColumns.filter(([column]) => saysYes(entry, entry[column]))
  const cells = [...kindColumns.map(([column]) => entry[column]), entry.isHouse]
  const place = [entry.row ?? entry.table, entry.seat].filter(Boolean).join(' ')
  return [
    ...cells.filter((cell = '') => !saysYes(entry, cell) && !isNo(cell)),
    ...yeses.slice(1).map(([column]) => `${place}: ${entry[column]}`),
  ].flatMap(cell => cell ?? [])
}

/** What a line says about its seats besides their place and the column of kinds. @returns undefined if the line is rejected */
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
