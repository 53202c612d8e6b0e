import { z } from 'zod'
import type * as english from './en'

/** Each language by the name of its folder, with what it calls itself. */
export const languageNames = { en: 'English', de: 'Deutsch' }

export type Language = keyof typeof languageNames
export const languages = Object.keys(languageNames) as Language[]
export const language = z.enum(languages)

/** Our language for a tag such as `de-AT`; undefined for others, also those of a later release. */
export const knownLanguage = (tag: string | null | undefined): Language | undefined =>
  languages.find(own => own === tag?.split('-')[0])

/** All words of one language. English defines the shape, so the compiler names each word that another language lacks. */
export type Catalogue = AnyWords<typeof english>

type AnyWords<T> = T extends string
  ? string
  : T extends (...given: infer Given) => infer Said
    ? (...given: Given) => AnyWords<Said>
    : T extends object
      ? { [Key in keyof T]: AnyWords<T[Key]> }
      : T
