import { expect, it } from 'vitest'
import { besideStart, overStart } from './beside-start'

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
] as const)('reads the %s of a start at %s, typed as %s', (field, start, typed, read, meant) => {
  expect(besideStart(field, `2027-03-05T${start}`, `2027-03-${read}`, typed)).toBe(`2027-03-${meant}`)
})

it('keeps a start in the evening, unless the time says morning', () => {
  const over = (typed: string, before: string) =>
    overStart('2027-03-05T09:45', typed, `2027-03-05T${before}`).slice(11)
  expect([over('9.45', '21:30'), over('09:45', '21:30'), over('9.45', '10:00')]).toEqual([
    '21:45',
    '09:45',
    '09:45',
  ])
})
