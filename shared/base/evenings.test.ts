import { expect, it } from 'vitest'
import { besideStart, isTimeAlone, onEveningOf, onNightOfDay, overStart } from './evenings'

it.each([
  ['2026-12-30T22:30', '2026-12-30T00:30', '2026-12-31T00:30'],
  ['2026-12-30T22:30', '2026-12-30T21:00', '2026-12-30T21:00'],
  ['2027-01-01T00:30', '2027-01-01T23:00', '2026-12-31T23:00'],
  ['2026-12-30T11:00', '2026-12-30T04:00', '2026-12-30T04:00'],
])('near %s, resolves %s to %s', (near, read, meant) => expect(onEveningOf(near, read)).toBe(meant))

it('puts a show after midnight on the night of the typed day', () => {
  expect(['2027-01-08T00:30', '2027-01-08T19:30'].map(onNightOfDay)).toEqual([
    '2027-01-09T00:30',
    '2027-01-08T19:30',
  ])
})

it('distinguishes a bare time from a time with a date', () => {
  expect(['23', '2300', '19.10', '7:30 pm', '9 jan', '5.1.', 'sat 20'].filter(isTimeAlone)).toEqual([
    '23',
    '2300',
    '19.10',
    '7:30 pm',
  ])
})

it.each([
  ['end', '22:30', '1am', '05T01:00', '06T01:00'],
  ['end', '20:00', '10.30', '05T10:30', '05T22:30'],
  ['end', '21:30', '12.30', '05T12:30', '06T00:30'],
  ['end', '09:00', '10.30', '05T10:30', '05T10:30'],
  ['end', '20:00', '11pm', '08T23:00', '08T23:00'],
  ['salesUntil', '22:30', '10.15', '05T10:15', '05T22:15'],
  ['salesUntil', '22:30', '00:30', '05T00:30', '06T00:30'],
  ['salesUntil', '22:30', '9am', '05T09:00', '05T09:00'],
  ['salesUntil', '10:00', '6pm', '05T18:00', '05T18:00'],
] as const)('resolves the %s for a start at %s, typed as %s', (field, start, typed, read, meant) => {
  expect(besideStart(field, `2027-03-05T${start}`, `2027-03-${read}`, typed)).toBe(`2027-03-${meant}`)
})

it('keeps an evening start in the evening, unless the time is explicitly in the morning', () => {
  const over = (typed: string, before: string) =>
    overStart('2027-03-05T09:45', typed, `2027-03-05T${before}`).slice(11)
  expect([over('9.45', '21:30'), over('09:45', '21:30'), over('9.45', '10:00')]).toEqual([
    '21:45',
    '09:45',
    '09:45',
  ])
})
