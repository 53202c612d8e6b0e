import { expect, it } from 'vitest'
import { copy, houseOf, leader, onlyTill } from './example-houses'
import { holdersOf, missingIn } from './holders'

const spareOff = { role: 'till', isOn: false } as const

it.each([
  ['one computer', houseOf('one', [leader, onlyTill]), []],
  ['a dead copy', houseOf('copy', [leader, { ...copy, isOn: false }, onlyTill]), [true, false]],
  ['a reserve that is off', houseOf('copy', [leader, copy, spareOff]), [true, true]],
  ['a take-over', houseOf('one', [spareOff, leader], { isShared: true }), [true, false]],
])('counts the computers with %s', (_, house, answering) => {
  expect(holdersOf(house).map(({ answers }) => answers)).toEqual(answering)
})

it('misses neither this computer, nor one that waits for an election', () => {
  const house = houseOf('three', [
    { node: 'stopped', isThis: true },
    { node: 'waiting' },
    { node: 'stopped' },
  ])
  expect(missingIn(house)).toEqual(['Studio'])
})
