import { z } from 'zod'

/** Each language by the name of its folder, with what it calls itself. */
export const languageNames = { en: 'English', de: 'Deutsch' }

export type Language = keyof typeof languageNames

export const languages = Object.keys(languageNames) as Language[]

export const language = z.enum(languages)

/** Our language for a tag such as `de-AT`; undefined for others, also those of a later release. */
export const knownLanguage = (tag: string | null | undefined): Language | undefined =>
  languages.find(language => language === tag?.split('-')[0])
