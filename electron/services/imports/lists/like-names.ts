import { personKey } from '#shared/customers/surname'
import type { ImportEntry } from '#shared/imports/entries'
import type { User } from '../../../data/keyspace'
import { areAlike, wordsOf } from '../../customers'

/* Helpers for matching the name in a row against a customer's name. */

type CustomerToMatch = ImportEntry<'customers'>

/** A row with only an email address uses that address as its name. */
export const isNameless = ({ name, email }: Pick<User, 'name' | 'email'>) =>
  name.toLowerCase() === email?.toLowerCase()
export const isAlike = (one: CustomerToMatch, other: User) =>
  isNameless(one) ||
  isNameless(other) ||
  personKey(one.name) === personKey(other.name) ||
  areAlike(wordsOf(one.name), wordsOf(other.name))

/** `Able, Bob (Dr)` matches `Bob Able`, but `Bob Able (Jr)` does not. */
export const unremarkedKey = (name: string) =>
  personKey(name.replace(/ ?\((?![js][nue]*r?\.?\)|junior|senior)[^)]*\)/i, ''))

const titles = new Set(['mr', 'mrs', 'ms', 'miss', 'dr', 'and', 'the', 'herr', 'frau', 'und'])
export const sharesWord = (one: CustomerToMatch, other: User) =>
  wordsOf(one.name).some(word => word.length > 2 && !titles.has(word) && wordsOf(other.name).includes(word))

export const fullWordsIn = (name: string) =>
  wordsOf(name).filter(word => word.length > 2 && !titles.has(word)).length

/** Whether each name has a first name or initial besides the words they share, and these begin with different letters. */
export function hasOtherFirstName(one: CustomerToMatch, other: User): boolean {
  const [own = [], theirs = []] = [one, other].map(({ name }) =>
    wordsOf(name).filter(word => !titles.has(word)),
  )
  const initialsOf = (words: string[], shared: string[]) =>
    words.flatMap(word => (shared.includes(word) ? [] : word.charAt(0)))
  const [mine, others] = [initialsOf(own, theirs), initialsOf(theirs, own)]
  return (
    !isNameless(one) &&
    !isNameless(other) &&
    mine.length > 0 &&
    others.length > 0 &&
    !mine.some(letter => others.includes(letter))
  )
}
