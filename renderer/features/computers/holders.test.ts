import { expect, it } from 'vitest'
import { copy, leader, onlyTill, topologyOf } from './example-topologies'
import { holdersOf, missingIn } from './holders'

const spareOff = { role: 'till', isOn: false } as const

it.each([
  ['one computer', topologyOf('one', [leader, onlyTill]), []],
  ['a dead copy', topologyOf('copy', [leader, { ...copy, isOn: false }, onlyTill]), [true, false]],
  ['a reserve that is off', topologyOf('copy', [leader, copy, spareOff]), [true, true]],
  ['a take-over', topologyOf('one', [spareOff, leader], { isShared: true }), [true, false]],
])('counts the computers with %s', (_, topology, answering) => {
  expect(holdersOf(topology).map(({ answers }) => answers)).toEqual(answering)
})

it('does not report this computer, or one that is waiting for an election, as missing', () => {
  const topology = topologyOf('three', [
    { node: 'stopped', isThis: true },
    { node: 'waiting' },
    { node: 'stopped' },
  ])
  expect(missingIn(topology)).toEqual(['Studio'])
})
