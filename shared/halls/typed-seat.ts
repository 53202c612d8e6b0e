import { answersTo, folded } from '../base/folded'
import { noRow, seatOf } from './place-label'

/** `Row G, seat 10` and `g10` are both `g 10`. */
const plain = (text: string): string =>
  (folded(text).match(/\d+|\p{L}+/gu) ?? [])
    .filter(word => !/^(row|seats?|reihe|platze?)$/.test(word))
    .join(' ')

/** The text itself, plus each seat in any range at its end. An order number such as `F02-001677` is not a range. */
function readingsOf(typed: string): string[] {
  const [, before, first, last] = /^(.*\D)([1-9]\d{0,2}) ?[-–] ?([1-9]\d{0,2})\s*$/.exec(typed) ?? []
  const length = before ? Number(last) - Number(first) + 1 : 0
  return [typed, ...Array.from({ length }, (_, n) => `${before} ${Number(first) + n}`)].map(plain)
}

/**
 * Tests whether a search matches a sold place: `F 12`, `12F`, `row F seat 12` or `F 12-14`, optionally preceded by the
 * section. To match a seat in a box, the search must include the box's name.
 */
export function seeksSeat(typed: string): (place: { areaName?: string; placeLabel: string }) => boolean {
  const readings = /\d/.test(typed) ? readingsOf(typed) : []
  return ({ areaName = '', placeLabel }) => {
    const found = readings.length > 0 && seatOf(placeLabel)
    if (!found) return false
    const { row, seat } = found
    const own = plain(`${row === noRow ? areaName : row} ${seat}`)
    const turned = /^\p{L}+$/u.test(row) && `${seat} ${row}`.toLowerCase()
    return readings.some(
      reading =>
        reading === own ||
        reading === turned ||
        (reading.endsWith(` ${own}`) && answersTo(reading.slice(0, -own.length), areaName)),
    )
  }
}
