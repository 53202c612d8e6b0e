import { describe, expect, it } from 'vitest'
import { eventAvailability, fullness, placesAvailability } from './availability'

describe('placesAvailability', () => {
  it.each([
    [600, 247, 'plenty'],
    [600, 75, 'low'],
    [60, 12, 'low'],
    [60, 13, 'plenty'],
    [600, 0, 'sold-out'],
    [0, 0, 'sold-out'],
  ] as const)('with %i places and %i left, returns %s', (capacity, left, status) => {
    expect(placesAvailability({ capacity, left })).toBe(status)
  })
})

describe('eventAvailability', () => {
  it('reports closed and cancelled regardless of the places left', () => {
    expect(eventAvailability({ status: 'cancelled', capacity: 10, left: 0 })).toBe('cancelled')
    expect(eventAvailability({ status: 'closed', capacity: 10, left: 5 })).toBe('closed')
    expect(eventAvailability({ status: 'draft', capacity: 10, left: 10 })).toBe('closed')
    expect(eventAvailability({ status: 'on-sale', capacity: 100, left: 50 })).toBe('plenty')
  })
})

describe('fullness', () => {
  it('is the share of places taken', () => {
    expect(fullness({ capacity: 200, left: 50 })).toBe(0.75)
    expect(fullness({ capacity: 0, left: 0 })).toBe(1)
  })
})
