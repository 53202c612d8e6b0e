import type { ProvisionalCount } from '../contract'
import type { Movement } from '../movement'
import { safe } from '../shift'
import type { ShiftMark } from '../shift-mark'
import { otherCountSections, pieceLines } from './cash'
import type { DocumentTexts, DrawerDocument } from './model'
import { fact, section, writerOf } from './writer'

export function provisionalSlip(
  count: ProvisionalCount,
  currency: string,
  words: DocumentTexts,
): DrawerDocument {
  const { shift, counted, at, by } = count
  const writer = writerOf(words, currency)
  const { text, day, time, person } = writer
  const cash = Object.entries(counted.cash).flatMap(([own, minor]) => {
    const inOwn = writerOf(words, own)
    return [...pieceLines(counted, own, inOwn), inOwn.total(text.counted, minor)]
  })
  return {
    title: text.titles.provisional,
    number: text.shiftNumbered(shift.number),
    remarks: [text.remarks.provisional],
    facts: [
      ...fact(text.day, day(shift.day)),
      ...fact(text.drawer, writer.drawerOf(shift)),
      ...fact(text.countedBy, person(by)),
      ...fact(text.time, time(at)),
    ],
    sections: [...section(text.cash, cash), ...otherCountSections(counted, undefined, writer)],
    signers: [text.cashier, text.manager],
  }
}

export function movementSlip(movement: Movement, words: DocumentTexts): DrawerDocument {
  const { kind, from, to, corrects, reason, witness } = movement
  const { text, day, time, person, total } = writerOf(words, movement.currency)
  const named = (mark?: ShiftMark) =>
    mark &&
    [text.drawerNamed(mark.drawer), ...(mark.drawer === safe ? [] : [text.shiftNumbered(mark.number)])].join(
      ', ',
    )
  return {
    title: text.titles.slip,
    number: text.numbered(movement.number),
    remarks: [],
    facts: [
      ...fact(text.day, day(movement.day)),
      ...fact(text.time, time(movement.at)),
      ...fact(text.till, movement.terminalId),
      ...fact(text.madeBy, person(movement.by)),
      ...fact(text.witness, witness && person(witness)),
      ...fact(text.version, movement.version),
    ],
    sections: [
      ...section(text.movements[kind], [
        ...fact(text.from, named(from)),
        ...fact(text.to, named(to)),
        ...fact(text.corrects, named(corrects)),
        ...fact(text.reversal, movement.reverses ? text.numbered(movement.reverses) : undefined),
        total(text.total, movement.amountMinor),
      ]),
      ...section(text.reason, reason ? [{ label: reason, look: 'text' }] : []),
    ],
    signers: [person(movement.by), ...(witness ? [person(witness)] : [])],
  }
}
