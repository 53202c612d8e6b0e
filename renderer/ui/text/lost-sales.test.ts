import { expect, it } from 'vitest'
import { onTheDay } from '../../testing/on-the-day'
import { lostPlaces } from './lost-sales'

onTheDay('2026-11-20')

it('lists the lost places of two dates separately', () => {
  const sale = { places: Array<string>(3).fill('Lear, Floor'), tickets: 3 }
  const starts = [20, 21, 20].map(day => `2026-11-${day}T19:30:00Z`)
  expect(lostPlaces({ ...sale, starts }, 'UTC')).toBe(
    'Fri 20 Nov 19:30 · 2 × Lear, Floor; Sat 21 Nov 19:30 · Lear, Floor',
  )
  expect(lostPlaces(sale, 'UTC')).toBe('3 × Lear, Floor')
})

it('omits the row for a seat in a box', () => {
  expect(lostPlaces({ places: ['Lear, Row –, seat 2'], tickets: 1 }, 'UTC')).toBe('Lear, Seat 2')
})
