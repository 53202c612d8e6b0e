import { describe, expect, it } from 'vitest'
import { datesOf } from './date-pattern'
import { readPattern } from './read-pattern'

/** The dates from Monday 21 December 2026 on, as `21 19:30`. */
function dates(typed: string, days = 7): string {
  const pattern = readPattern(typed)
  if ('problem' in pattern) return `${pattern.problem}: ${pattern.text}`
  const end = new Date(Date.UTC(2026, 11, 21 + days)).toISOString().slice(0, 10)
  const found: string[] = []
  for (const date of datesOf(pattern, '2026-12-21')) {
    if (date > end) break
    found.push(date.slice(8).replace('T', ' '))
  }
  return found.join(', ')
}

describe('a typed pattern of dates', () => {
  it.each([
    'Tuesday to Friday 19:30, Saturday 14:30 and 19:30, Sunday 15:00, not on the 24th',
    'Dienstag bis Freitag 19:30, Samstag 14:30 und 19:30, Sonntag 15:00, nicht am 24.',
    'Di.–Fr. um 19.30 Uhr; samstags 14.30 & 19.30; So 15 Uhr am Sonntag 15 Uhr außer 24.12.',
    'tue-sat 7.30pm sat 2:30 pm sun 3pm except 24 Dec',
    'Tue, Wed, Thu, Fri and Sat at 1930, weekends 1430, Sun 15, not Sun 14:30, not Dec 24',
    'daily except Monday and Sunday 19:30, Sat 14:30, Sun 15h, but not Thu 24/12/2026',
    'not 2026-12-24, TUE TO SAT 19:30\nSAT 14:30\nSUN 15.00.',
  ])('reads “%s” as the same week', typed => {
    expect(dates(typed)).toBe('22 19:30, 23 19:30, 25 19:30, 26 14:30, 26 19:30, 27 15:00')
  })

  it.each([
    ['Sat to Mon 20', '21 20:00, 26 20:00, 27 20:00, 28 20:00, 02 20:00, 03 20:00'],
    ['20:00, not 22, 23 and 25 to 31 Dec', '21 20:00, 24 20:00, 01 20:00, 02 20:00, 03 20:00'],
    ['täglich 20 Uhr, nicht vom 23.12. bis 2.1.', '21 20:00, 22 20:00, 03 20:00'],
    ['Sat 11am and 8pm, not on the 26th 11:00', '26 20:00, 02 11:00, 02 20:00'],
    ['Fri 20:00, not 24, 25, 31 Dec 17:00 and 21:00', '31 17:00, 31 21:00, 01 20:00'],
    ['Fri 20:00, not Dec 24 to 26, not 1 Jan 2028', '01 20:00'],
    ['Fr 20.10, nicht am 25.12', '01 20:10'],
    ['', ''],
  ])('makes the dates that “%s” names', (typed, expected) => {
    expect(dates(typed, 14)).toBe(expected)
  })

  it.each([
    ['Tuesday to Fryday 19:30', 'unknown: Fryday'],
    ['Sat 19:30 matinee', 'unknown: matinee'],
    ['Sat 25:00', 'unknown: 25:00'],
    ['Sat 19:30, not 30 Feb', 'unknown: 30 Feb'],
    ['Sat 19:30, not', 'unknown: not'],
    ['Sat 19:30, Sunday', 'no-time: Sunday'],
    ['19:30 Saturday', 'no-time: Saturday'],
  ])('names the word at which “%s” goes wrong', (typed, expected) => {
    expect(dates(typed)).toBe(expected)
  })
})
