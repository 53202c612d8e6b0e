import { expect, it } from 'vitest'
import { read } from '../../../testing/list-sheets'

it('uses a row’s new date or address instead of the original, if it has one', () => {
  const programme = 'Show,Date,Time,New date\nLear,05.03.2027,19:30,12.03.2027\nLear,16.03.2027,19:30,\n'
  expect(read(programme).entries).toMatchObject(
    [12, 16].map(day => ({ start: `2027-03-${day}T18:30:00.000Z` })),
  )
  expect(read('Name,Old email,New email\nAnn Lee,old@example.org,new@example.org\n').entries).toMatchObject([
    { email: 'new@example.org' },
  ])
})

it('takes the currency from the heading of the amount column', () => {
  expect(read('Gift card,Balance (£)\nK100,10\n').entries).toMatchObject([{ currency: 'GBP' }])
})
