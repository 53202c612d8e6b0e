import { expect, it } from 'vitest'
import { gridPlan } from '../../testing/grid-plan'
import { seatsIn } from '../plan'
import { paired, withPlaceInstead } from './marks'
import { everything, seatsWhere } from './selection'

it('pairs a wheelchair space with the seat beside it, never with a seat that it replaces', () => {
  const row = gridPlan({ rows: 1, seats: 3 })
  const firstTwo = seatsWhere(row, seat => seat.label !== '3')
  const { plan } = withPlaceInstead(row, firstTwo, () => 'W')
  const seats = [...seatsIn(paired(plan, everything(plan)))].map(({ seat }) => seat)
  expect(seats.map(({ label, kind }) => `${label} ${kind}`)).toEqual([
    '1 seat',
    'W wheelchair',
    '2 seat',
    '3 companion',
  ])
  expect(seats[1]?.insteadOf).toEqual(['s1-1-1', 's1-1-2'])
})
