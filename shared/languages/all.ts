import { type Catalogue, knownLanguage, type Language } from '.'
import { translatorOf } from './core-text'
import * as de from './de'
import * as en from './en'
import { toEnglishFrom } from './typed'

/** Every language at once, for the core. A page loads only the languages that it shows. */
export const catalogues: Record<Language, Catalogue> = { en, de }

/** Translates the core's own menus and dialogs into the language of this computer. */
export const inSystemLanguage = translatorOf(
  catalogues[knownLanguage(Intl.DateTimeFormat().resolvedOptions().locale) ?? 'en'].coreText.sentences,
)

let readers: ((typed: string) => string)[] | undefined

/** What a typed search means in English, once for each language; as it was typed first. */
export function inEnglish(typed: string): string[] {
  readers ??= Object.values(catalogues).map(toEnglishFrom)
  return readers.map(read => read(typed))
}
