import { folded } from '../../../base/folded'
import { type HoldKind, holdKind } from '../../../selling/block'
import type { Marks } from '../draft'
import type { Reading } from '../reading'
import type { Entry } from './entries'

const holdWords: Record<HoldKind, RegExp> = {
  artist: /artist|kunstler|mitwirkende/,
  press: /press/,
  technical: /techni/,
  access: /access|barriere/,
  quota: /quota|seller|kontingent|verkaufsstelle/,
  house: /house|haus|dienst|^(yes|ja|x|1|true|wahr)$/,
}

const isNo = (words: string) => /^(no|nein|0|false|falsch|none|keine|)$/.test(words)

/** What a line says about its seats besides their place and their kind. @returns undefined if the line is rejected */
export function marksOf(entry: Entry, reading: Reading): Marks | undefined {
  const { door, note, hold, grade, line } = entry
  const held = hold && folded(hold)
  const heldFor = held ? holdKind.options.findLast(one => holdWords[one].test(held)) : undefined
  const wrong = [held && !heldFor && !isNo(held) && hold, grade && !/^[1-5]$/.test(grade) && grade].find(
    Boolean,
  )
  if (wrong) return void reading.reject('bad-value', wrong, line)
  if (door && door.length > 20) return void reading.reject('too-long', door, line)
  return {
    ...(door && { door }),
    ...(note && { viewNote: note.slice(0, 80) }),
    ...(grade && { grade: Number(grade) }),
    ...(heldFor && { heldFor }),
  }
}
