import { folded } from './folded'

/** Spellings that a cashier cannot tell apart through the glass, in the order in which they are replaced. */
const alike: readonly (readonly [RegExp, string])[] = [
  [/^(?:ma?c|o )\s*/, ''],
  [/^kn/, 'n'],
  [/sch|sh/g, 's'],
  [/ph|v|w(?=[aeiouy])/g, 'f'],
  [/c(?=[eiy])|t?z/g, 's'],
  [/x/g, 'ks'],
  [/c[hk]?|q/g, 'k'],
  [/(?<=.)gh/g, ''],
  [/dt|d$/g, 't'],
  [/^[aeiouy]+/, 'a'],
  [/(?<=.)[aeiouyhw]/g, ''],
  [/(.)\1+/g, '$1'],
]

const soundOf = (word: string) => alike.reduce((sound, [from, to]) => sound.replace(from, to), word)
const wordsOf = (text: string) => folded(text).split(/(?<!\b(?:o|ma?c)) /)

/** Whether each typed word sounds like a word of the name: `Smyth` like Smith, `Meier` like Mayer. It is only good for a suggestion. */
export function soundsLike(typed: string, name: string): boolean {
  const sounds = new Set(wordsOf(name).map(soundOf))
  const sought = wordsOf(typed)
  return sought.every(word => /^\p{L}[\p{L} ]{2,}$/u.test(word) && sounds.has(soundOf(word)))
}
