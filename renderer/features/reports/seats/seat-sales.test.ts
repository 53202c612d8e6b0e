import { expect, it } from 'vitest'
import { planOf } from '../../../seat-plan/plan'
import { hallSection } from '../../../testing/hall'
import { describeSale } from './describe'
import { seatSalesOf } from './seat-sales'

const section = hallSection({ sectionId: 'hall', rows: [4], at: [0, 0] })
const plan = planOf([{ areaId: 'hall', section }], [])
const told = { currency: 'EUR', timeZone: 'UTC', businessDayStartsAt: '04:00' }
const soldAt = Date.parse('2001-11-20T18:30:00Z') / 1_000

it('reports when and for how much each seat sold, or why it is unsold', () => {
  const sales = seatSalesOf(plan, [
    // The floor is not on the plan, and the hall has shrunk since slot 9 was sold.
    ['floor', 'sold', '[0]', '[4]', `[${soldAt}]`, '[1500]'],
    ['hall', 'sold', '[9,1]', '[4,0]', `[${soldAt},${soldAt}]`, '[1,4050]'],
    ['hall', 'reserved', '[2]', '[]', '[]', '[]'],
    ['hall', 'press', '[3]', '[]', '[]', '[]'],
  ])
  expect([0, 1, 2, 3].map(index => describeSale(sales, told, index).state)).toEqual([
    'Not sold',
    'Sold Tue 20 Nov 2001 18:30 for €40.50',
    'Reserved',
    'Held: press',
  ])
  expect(describeSale(sales, told, 1).title).toBe('hall, row A, seat 2')
})
