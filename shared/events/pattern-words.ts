import type { CalendarDay } from './date-pattern'

/* Splits a typed pattern of dates into its words. It reads English and German, whatever the screen's language is. */

export type Word = { text: string } & (
  | { is: 'weekdays'; from: number; to: number }
  | { is: 'day'; day: CalendarDay }
  | { is: 'time'; time: string }
  /** `20` is a day or an hour, and `20.10` is a day or a time: the words around it decide. */
  | { is: 'either'; day: CalendarDay; time: string }
  | { is: 'to' | 'not' | 'comma' | 'unknown' }
)

const weekdays = [
  'mon?|monday|montag',
  'tu|tues?|tuesday|di|dienstag',
  'we|wed|wednesday|mi|mittwoch',
  'th|thu|thur|thursday|do|donnerstag',
  'fri?|friday|freitag',
  'sat?|saturday|samstag|sonnabend',
  'sun?|sunday|so|sonntag',
]
const months = 'jan feb m(?:ar|är|rz) apr ma[iy] jun jul aug sep o[ck]t nov de[cz]'.split(' ')
const monthName = `(?<name>${months.join('|')})\\p{L}*\\.?`
const ordinal = '(?:st|nd|rd|th|\\.)'
const year = '(?:\\s+(?<year>20[2-9]\\d)(?!\\d))?'
const whole = (words: string) => `(?:${words})(?!\\p{L})\\.?`

type Parts = Record<string, string | undefined>
type Meaning = Word extends infer One ? (One extends Word ? Omit<One, 'text'> : never) : never
const unknown: Meaning = { is: 'unknown' }

/** Each form with its meaning. The first form that fits is taken; one without a meaning is skipped. */
const meanings: [string, ((parts: Parts) => Meaning)?][] = [
  ['(?<year>\\d{4})-(?<month>\\d\\d)-(?<day>\\d\\d)', asDay],
  [
    '(?<hour>\\d\\d?)(?:[:.](?<minute>\\d\\d))?\\s*(?<half>pm|am(?!\\s*(?:\\d|\\p{L}+(?:tag|woch|ende)))|uhr|h)(?![\\p{L}\\d])',
    asTime,
  ],
  ['(?<hour>\\d\\d?)[:h]?(?<=[:h]|\\d\\d)(?<minute>\\d\\d)(?!\\d)', asTime],
  [`(?<day>\\d\\d?)${ordinal}?\\s*(?:of\\s+)?${monthName}${year}`, asDay],
  [`${monthName}\\s*(?<day>\\d\\d?)(?![\\d:])${ordinal}?${year}`, asDay],
  ['(?<day>\\d\\d?)[./](?<month>\\d\\d?)[./](?<year>\\d{4}|\\d\\d)(?![\\d:.])', asDay],
  ['(?<day>\\d\\d?)\\.(?<month>0?[1-9]|1[0-2])\\.', asDay],
  ['(?<day>\\d\\d?)/(?<month>\\d\\d?)', asDay],
  ['(?<first>\\d\\d?)\\.(?<second>\\d\\d?)', asEither],
  [`(?<day>\\d\\d?)${ordinal}`, asDay],
  ['(?<first>\\d\\d?)(?!\\d)', asEither],
  ...weekdays.map((names, n): [string, () => Meaning] => [whole(`(?:${names})s?`), () => span(n, n)]),
  [whole('daily|nightly|days?|täglich|tgl|tag'), () => span(0, 6)],
  [whole('weekdays|wochentags|werktags'), () => span(0, 4)],
  [whole('weekends?|wochenenden?'), () => span(5, 6)],
  [`[-–—]|${whole('to|till|until|through|bis')}`, () => ({ is: 'to' })],
  [whole('not|except|without|nicht|außer|ausser|ohne'), () => ({ is: 'not' })],
  ['[,;\\n]', () => ({ is: 'comma' })],
  [
    `[\\s&+/:.()]|${whole('and|or|at|on|the|from|every|but|also|und|oder|um|am|an|den|dem|zum|von|vom|jeden|jeweils|aber|auch|uhr')}`,
  ],
  ['[^\\s,;]+', () => unknown],
]
const forms = meanings.map(([form, meaning]) => ({ form: new RegExp(form, 'iuy'), meaning }))

export function wordsOf(typed: string): Word[] {
  const words: Word[] = []
  for (let at = 0; at < typed.length; )
    for (const { form, meaning } of forms) {
      form.lastIndex = at
      const match = form.exec(typed)
      if (!match) continue
      if (meaning) words.push({ text: match[0], ...meaning(match.groups ?? {}) })
      at = form.lastIndex
      break
    }
  return words
}

const span = (from: number, to: number): Meaning => ({ is: 'weekdays', from, to })

function asDay({ day, month, name, year }: Parts): Meaning {
  const named = name && months.findIndex(form => new RegExp(form, 'i').test(name)) + 1
  const read = {
    day: Number(day),
    month: named || (month === undefined ? undefined : Number(month)),
    year: year === undefined ? undefined : (Number(year) % 100) + 2_000,
  }
  // January of a leap year has room for every day that names no month or year.
  const date = new Date(Date.UTC(read.year ?? 2_000, (read.month ?? 1) - 1, read.day))
  return date.getUTCDate() === read.day && date.getUTCMonth() + 1 === (read.month ?? 1)
    ? { is: 'day', day: read }
    : unknown
}

function asTime({ hour, minute = '00', half = '' }: Parts): Meaning {
  const isOfTwelve = /[ap]m/i.test(half)
  if (Number(hour) > (isOfTwelve ? 12 : 23) || !/^[0-5]\d$/.test(minute)) return unknown
  const hours = isOfTwelve ? (Number(hour) % 12) + (/pm/i.test(half) ? 12 : 0) : Number(hour)
  return { is: 'time', time: `${String(hours).padStart(2, '0')}:${minute}` }
}

function asEither({ first, second }: Parts): Meaning {
  const [day, time] = [asDay({ day: first, month: second }), asTime({ hour: first, minute: second })]
  if (day.is === 'day' && time.is === 'time') return { is: 'either', day: day.day, time: time.time }
  return day.is === 'day' ? day : time
}
