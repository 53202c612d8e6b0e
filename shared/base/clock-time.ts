/* Parses a time of day as people type it, in English or German. Used for both single dates and date patterns. */

/** The words for each part of the day, with its start hour (inclusive) and end hour (exclusive). */
const dayParts: readonly [string, number, number][] = [
  ['mornings?|morgens|vormittags?|früh', 0, 12],
  ['matin[eé]e[sn]?|mats?', 9, 18],
  ['afternoons?|nachmittags?', 12, 19],
  ['evenings?|eves?|abends?', 16, 24],
]

/** A regular expression source that matches any word in `dayParts`. */
export const dayPart = `(?:in the )?(?:${dayParts.map(([words]) => words).join('|')})`

/** A regular expression source that matches the words for noon. */
export const noon = '(?:12(?:[:.]00)?\\s*(?:uhr\\s*)?)?(?<!\\p{L})(?:noon|midday|mittags)'

/** Hardly anything begins before this hour, so `7.30` more likely means the evening. */
const firstUsualHour = 9

export interface ClockTime {
  /** `07:30` */
  time: string
  /** The later reading, such as `19:30`. Absent if a word or a leading zero rules it out. */
  orLater?: string | undefined
}

/** @returns undefined if the time does not exist or falls outside the named `part` of the day */
export function clockTime({
  hour = '',
  minute = '00',
  half = '',
  part,
}: Record<string, string | undefined>): ClockTime | undefined {
  const typed = Number(hour)
  const isOfTwelve = /^[ap]/i.test(half)
  if (!/^[0-5]\d$/.test(minute) || (isOfTwelve ? typed < 1 || typed > 12 : typed > 23)) return undefined
  const unmarked = typed < 12 && !hour.startsWith('0') ? [typed, typed + 12] : [typed]
  const hours = isOfTwelve ? [(typed % 12) + (/^p/i.test(half) ? 12 : 0)] : unmarked
  const [, from = 0, before = 24] =
    dayParts.find(([words]) => part && new RegExp(words, 'i').test(part)) ?? []
  const [time, orLater] = hours
    .filter(one => from <= one && one < before)
    .map(one => `${String(one).padStart(2, '0')}:${minute}`)
  return time ? { time, orLater } : undefined
}

export const isEarly = (time: string): boolean => Number.parseInt(time, 10) < firstUsualHour

/** Whether the time is ambiguous, so that a parser should ask rather than guess. */
export const isDoubtful = (read: ClockTime): read is { time: string; orLater: string } =>
  read.orLater !== undefined && isEarly(read.time)
