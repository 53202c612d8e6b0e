import { expect, it } from 'vitest'
import { planOf } from '../../seat-plan/plan'
import { hallSection } from '../../testing/hall'
import { partOf, placeOfSeat } from './selection'

const section = hallSection({ sectionId: 'stalls', rows: [6, 6], at: [0, 0] })
const plan = planOf([{ areaId: 'stalls', section }], [])
const seats = (...indexes: number[]) => indexes.map(index => placeOfSeat(plan, index))

it('picks adjacent seats in one row when taking part of a hold, if possible', () => {
  const hold = seats(0, 5, 6, 8, 9, 10)
  expect(partOf(plan, hold, 2)).toEqual(seats(8, 9))
  expect(partOf(plan, hold, 4)).toEqual(seats(0, 5, 6, 8))
})
