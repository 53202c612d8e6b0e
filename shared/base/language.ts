import { z } from 'zod'

/** Each language's native name, keyed by its folder name. */
export const languageNames = { en: 'English', de: 'Deutsch' }

export type Language = keyof typeof languageNames

export const languages = Object.keys(languageNames) as Language[]

export const language = z.enum(languages)

/** The supported language for a tag such as `de-AT`. Undefined if it is unsupported, such as one added in a later release. */
export const knownLanguage = (tag: string | null | undefined): Language | undefined =>
  languages.find(language => language === tag?.split('-')[0])
