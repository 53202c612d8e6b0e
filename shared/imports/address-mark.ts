import { folded } from '../base/folded'

const shortened: Record<string, string> = {
  avenue: 'ave',
  close: 'cl',
  court: 'ct',
  crescent: 'cres',
  drive: 'dr',
  gardens: 'gdns',
  lane: 'ln',
  place: 'pl',
  road: 'rd',
  square: 'sq',
  street: 'st',
  terrace: 'terr',
}
const longWords = new RegExp(`\\b(${Object.keys(shortened).join('|')})\\b`, 'g')

/** Normalises common spellings of a postal address, such as `9 Corve Street` and `9, Corve St`, to the same key. */
export const addressMark = (address = ''): string =>
  folded(address)
    .replace(longWords, word => shortened[word] ?? word)
    .replace(/strasse\b/g, 'str')
    .replaceAll(' ', '')
