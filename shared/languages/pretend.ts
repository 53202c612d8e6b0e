import type { Catalogue } from '.'

const growth = 0.4
const filler = ' löng'

/** Keyboard key names, and groups with no user-facing text. */
const untouched = /^(format|typedWords|keyCaps|inSentence|dayPattern|example|word|product\w*)$|[kK]eys?$/

/** A pseudo-language with strings 40 % longer than those of `model`, to reveal where a real translation would be cut off. */
export const pretended = <Words extends Partial<Catalogue>>(model: Words): Words => longer(model) as Words

function longer(words: unknown): unknown {
  if (typeof words === 'string')
    return words.padEnd(Math.round(words.length * (1 + growth)), filler).replace(/ $/, 'ö')
  if (typeof words === 'function') return (...given: unknown[]) => longer(words(...given))
  if (Array.isArray(words)) return words.map(longer)
  if (typeof words !== 'object' || words === null) return words
  return Object.fromEntries(
    Object.entries(words).map(([key, own]) => [key, untouched.test(key) ? own : longer(own)]),
  )
}
