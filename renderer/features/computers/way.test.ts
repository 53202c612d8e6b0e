import { expect, it } from 'vitest'
import type { Topology } from '#shared/computers/topology'
import { copy, follower, leader, onlyTill, topologyOf } from './example-topologies'
import { archesOver } from './picture/links'
import { stopWords } from './standstill/stop-words'
import { actsFor, saferSentence, waySentence } from './way'

const off = { isOn: false }

it.each([
  [topologyOf('one', [leader, onlyTill]), /on one computer, Weighroom.*a second computer/],
  [topologyOf('copy', [leader, copy, onlyTill]), /takes over at Foyer.*without a screen is enough/],
  [topologyOf('copy', [leader, copy, { role: 'till' }]), /three computers a vote each/],
  [topologyOf('three', [leader, follower, follower]), /any one of them may fail.*outside the building/],
  [topologyOf('three', [leader, follower, off]), /none to spare. Switch on Studio/],
  [
    topologyOf('copy', [leader, { ...copy, ...off }, { role: 'till' }]),
    /only there.*Switch on Foyer.*Studio then takes its place/,
  ],
  [{ ...topologyOf('three', [leader, off, off]), canSell: false }, /^The house sells only while/],
])('says the way of venue %#, and its next step', (topology, words) => {
  expect(`${waySentence(topology)} ${saferSentence(topology)}`).toMatch(words)
})

it('offers no drill that would stop selling, and no computer shuts itself out', () => {
  const acts = (topology: Topology) =>
    topology.computers.map(computer => actsFor(topology, computer).join(' '))
  expect(acts(topologyOf('copy', [leader, copy, onlyTill]))).toEqual([
    '',
    'drill main release replace stolen',
    'keep replace stolen',
  ])
  expect(acts(topologyOf('three', [leader, follower, off]))).toEqual([
    'main',
    'main stolen',
    'release replace stolen',
  ])
})

it('draws the links to a silent computer as broken, whatever it last said', () => {
  const { computers } = topologyOf('three', [follower, leader, off])
  expect(archesOver(computers).map(({ state }) => state)).toEqual(['feeds', 'down', 'down'])
})

it.each([
  [1, 'Switch on Foyer or Office. One is enough.'],
  [2, 'Switch on Foyer and Office. Sales will then start automatically.'],
])('names the computers to switch on when %i of two must be', (needed, says) => {
  const stop = { is: 'switch-on' as const, names: ['Foyer', 'Office'], needed }
  expect(stopWords({ topology: topologyOf('three', []), stop }, 'UTC').says).toBe(says)
})

it('says how to get back to safety after a replacement and after a take-over', () => {
  expect(saferSentence(topologyOf('three', [leader, follower]))).toContain('Make primary')
  const tookOver = topologyOf('one', [leader, { role: 'till', isOn: false, name: 'Old' }], { isShared: true })
  expect(saferSentence(tookOver)).toBe('Switch on Old, or replace any computer that has failed.')
})
