import { expect, it } from 'vitest'
import { drawnHall } from '../testing/drawn-hall'
import { besideOf } from './beside'

const at = (...slots: number[]) => slots.map(slot => ({ areaId: 'hall', slot }))
const join = (rows: string[], ownSlots: number[], count: number) => {
  const found = besideOf([drawnHall(...rows)], at(...ownSlots), { count, zones: ['A'] })
  return found && { slots: found.seats.map(({ slot }) => slot).sort((a, b) => a - b), beside: found.beside }
}

it('sits beside on the better side, past the seats of the party, and never across an aisle', () => {
  // The centre of ten seats is between the fifth and the sixth.
  expect(join(['..x.......'], [2], 1)?.slots).toEqual([3])
  expect(join(['..xxx.. ....'], [3, 4], 1)).toEqual({ slots: [5], beside: 1 })
})

it('sits on both sides where one has not room enough', () => {
  expect(join(['x.x..x'], [2], 3)).toEqual({ slots: [1, 3, 4], beside: 3 })
})

it('leaves no single seat alone where it need not', () => {
  // To the right of the party one seat would stay alone, to the left two stay together.
  expect(join(['x...x..x'], [4], 1)?.slots).toEqual([3])
  expect(join(['x..x...x'], [3], 2)?.slots).toEqual([1, 2])
})

it('takes what is free beside, and the nearest seats for the others', () => {
  // Like E 15 and E 16 in front of F 17 and F 18: putting both new seats in row F would leave E 16 alone.
  expect(join(['xxxx.xx', 'xxxxx..'], [3], 2)).toEqual({ slots: [4, 12], beside: 1 })
  expect(join(['xxxxxxx', 'xxxxx..', 'x......'], [0], 1)).toEqual({ slots: [15], beside: 0 })
})

it('gives the companion seat to who comes with the wheelchair place beside it, and to nobody else', () => {
  const hall = drawnHall('wc...')
  const taken = { ...hall, isFree: (slot: number) => slot !== 0 && slot !== 3 }
  const beside = (slot: number) => besideOf([taken], at(slot), { count: 1, zones: ['A'] })?.seats[0]?.slot
  expect(beside(0)).toBe(1)
  expect(beside(3)).not.toBe(1)
})

it('says when there are not as many seats', () => {
  expect(join(['x.x'], [0], 2)).toBeUndefined()
})
