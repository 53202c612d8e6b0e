import { readLocal, readMoment } from '#shared/base/typed-time'
import { toEnglishFrom } from '#shared/languages/typed'
import { longDay } from './dates'
import { commonText } from './text'
import { catalogue } from './text/language'

const toEnglish = toEnglishFrom(catalogue)

/** Parses a date and time typed in this page's language or in English. */
export const readTyped: typeof readLocal = (typed, now, before) => readLocal(toEnglish(typed), now, before)

/** The clarifying question, if any, that must be answered before a typed date and time can be used. */
export function questionAbout(typed: string, now: string, needsTime = false): string | undefined {
  const read = readMoment(toEnglish(typed), now)
  if (!read) return undefined
  if ('local' in read) return needsTime && !read.hasTime ? commonText.whichTime : undefined
  return read.ask === 'half'
    ? commonText.whichHalf(read.time, read.orLater)
    : commonText.whichDay(longDay(read.day, 'UTC'))
}
