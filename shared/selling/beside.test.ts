import { expect, it } from 'vitest'
import { drawnHall } from '../testing/drawn-hall'
import { besideOf } from './beside'

const at = (...slots: number[]) => slots.map(slot => ({ areaId: 'hall', slot }))
const join = (rows: string[], ownSlots: number[], count: number) => {
  const found = besideOf([drawnHall(...rows)], at(...ownSlots), { count, zones: ['A'] })
  return found && { slots: found.seats.map(({ slot }) => slot).sort((a, b) => a - b), beside: found.beside }
}

it('adds seats on the better side of the party, and never across an aisle', () => {
  // The centre of ten seats is between the fifth and the sixth.
  expect(join(['..x.......'], [2], 1)?.slots).toEqual([3])
  expect(join(['..xxx.. ....'], [3, 4], 1)).toEqual({ slots: [5], beside: 1 })
})

it('uses both sides if one side has too little room', () => {
  expect(join(['x.x..x'], [2], 3)).toEqual({ slots: [1, 3, 4], beside: 3 })
})

it('avoids leaving a single seat where possible', () => {
  // Adding on the right would leave a single seat, while adding on the left leaves two together.
  expect(join(['x...x..x'], [4], 1)?.slots).toEqual([3])
  expect(join(['x..x...x'], [3], 2)?.slots).toEqual([1, 2])
})

it('takes the available adjacent seats, and the nearest seats for everyone else', () => {
  // If the party has E 15, giving it F 17 and F 18 would leave E 16 as a lone empty seat.
  expect(join(['xxxx.xx', 'xxxxx..'], [3], 2)).toEqual({ slots: [4, 12], beside: 1 })
  expect(join(['xxxxxxx', 'xxxxx..', 'x......'], [0], 1)).toEqual({ slots: [15], beside: 0 })
})

it('gives a companion seat only to the party that has its wheelchair space', () => {
  const hall = drawnHall('wc...')
  const taken = { ...hall, isFree: (slot: number) => slot !== 0 && slot !== 3 }
  const beside = (slot: number) => besideOf([taken], at(slot), { count: 1, zones: ['A'] })?.seats[0]?.slot
  expect(beside(0)).toBe(1)
  expect(beside(3)).not.toBe(1)
})

it('reports when there are not enough seats', () => {
  expect(join(['x.x'], [0], 2)).toBeUndefined()
})
