import { namesIn, type OwnName } from '#shared/base/venue-languages'
import { seatOf } from '#shared/halls/place-label'
import { catalogue, language } from './language'

let ownWord = (name: string) => name

export function setOwnNames(names: readonly OwnName[]): void {
  ownWord = namesIn(language, names)
}

/** Translates a stored name or seat label into this page's language, if the venue has defined a translation. */
export function named(stored: string): string {
  const { placeText } = catalogue
  const seat = seatOf(stored)
  if (seat) return placeText.inRow(seat.row, seat.seat, 1)
  // In a list of places, the label is preceded by the area or the event.
  const [, before, letter, row = '', label = ''] = /^(.+), (r)ow (.+), seat (.+)$/i.exec(stored) ?? []
  if (before === undefined) return ownWord(stored)
  return letter === 'r'
    ? placeText.seat(ownWord(before), row, label)
    : `${ownWord(before)}, ${placeText.inRow(row, label, 1)}`
}
