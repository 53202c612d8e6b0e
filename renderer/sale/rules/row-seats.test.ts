import { expect, it } from 'vitest'
import { inRuns, placesBySection, rowsOf } from './row-seats'

it('names a row once with its seats', () => {
  expect(rowsOf(['Row M, seat 3', 'Row M, seat 4', 'Row A, seat 12'])).toEqual([
    { row: 'M', seats: ['3', '4'] },
    { row: 'A', seats: ['12'] },
  ])
})

it('leaves labels that are not numbered seats unchanged', () => {
  expect(rowsOf(['Floor'])).toEqual([{ row: 'Floor', seats: [] }])
})

it('writes three or more adjacent seats as a range', () => {
  expect(inRuns(['11', '12', '13', '16'])).toBe('11–13, 16')
  expect(inRuns(['3', '4'])).toBe('3, 4')
  expect(inRuns(['5', '3', 'A', 'B'])).toBe('5, 3, A, B')
})

it('sorts a party’s seats, and does not truncate a long run', () => {
  const places = [13, 14, 12, 9, 10, 11, 15].map(n => ({
    areaName: 'Stalls',
    placeLabel: `Row M, seat ${n}`,
  }))
  expect(placesBySection(places, 6)).toBe('Stalls, Row M, seats 9–15')
})
