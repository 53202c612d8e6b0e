import { folded } from './folded'

/** Spellings that sound the same through a box office window. The replacements are applied in this order. */
const alike: readonly (readonly [RegExp, string])[] = [
  [/^(?:ma?c|o )\s*/, ''],
  [/^kn/, 'n'],
  [/cz/g, 'ch'],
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

/** Whether the words differ by one missing, extra or changed letter. Short words are excluded, because too many would match. */
function isOneLetterOff(one: string, other: string): boolean {
  const at = [...one].findIndex((letter, n) => letter !== other[n])
  const after = (word: string, skipped: number) => word.slice((at < 0 ? one.length : at) + skipped)
  const rests = [after(other, 1), after(other, 0)]
  return one.length > 4 && (rests.includes(after(one, 1)) || after(one, 0) === after(other, 1))
}

/**
 * Whether each typed word sounds like a word of the name: `Smyth` like Smith, `Meier` like Mayer. Only accurate enough
 * for suggestions.
 */
export function soundsLike(typed: string, name: string): boolean {
  const words = wordsOf(name)
  return wordsOf(typed).every(
    word =>
      /^\p{L}[\p{L} ]{2,}$/u.test(word) &&
      words.some(candidate => soundOf(candidate) === soundOf(word) || isOneLetterOff(word, candidate)),
  )
}
