import { knownLanguage, type Language } from '../base/language'
import type { Catalogue } from '.'
import { translatorOf } from './core-text'
import * as de from './de'
import * as en from './en'
import { toEnglishFrom } from './typed'

/** Every language at once, for the core. A page loads only the languages that it shows. */
export const catalogues: Record<Language, Catalogue> = { en, de }

/** Makes a function that translates the core's own menus and dialogs. */
export const translatorInto = (language: Language) => translatorOf(catalogues[language].coreText.sentences)

export const inSystemLanguage = translatorInto(
  knownLanguage(Intl.DateTimeFormat().resolvedOptions().locale) ?? 'en',
)

let readers: ((typed: string) => string)[] | undefined

/** What a typed search means in English, once for each language; as it was typed first. */
export function inEnglish(typed: string): string[] {
  readers ??= Object.values(catalogues).map(toEnglishFrom)
  return readers.map(read => read(typed))
}
