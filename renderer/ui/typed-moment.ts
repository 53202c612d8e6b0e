import { readLocal } from '#shared/base/typed-time'
import { toEnglishFrom } from '#shared/languages/typed'
import { catalogue } from './text/language'

const toEnglish = toEnglishFrom(catalogue)

/** Reads a date and time that was typed in this page's language, or in English. */
export const readTyped: typeof readLocal = (typed, now, before) => readLocal(toEnglish(typed), now, before)
