import { expect, it } from 'vitest'
import type { Topology } from '#shared/computers/topology'
import { copy, follower, leader, onlyTill, topologyOf } from './example-topologies'
import { archesOver } from './picture/links'
import { stopWords } from './standstill/stop-words'
import { actsFor, saferSentence, waySentence } from './way'

const off = { isOn: false }

it.each([
  [topologyOf('one', [leader, onlyTill]), /All data is stored on Weighroom.*a second computer/],
  [
    topologyOf('copy', [leader, copy, onlyTill]),
    /fail over to the standby, Foyer.*without a screen is enough/,
  ],
  [topologyOf('copy', [leader, copy, { role: 'till' }]), /make three computers voting nodes/],
  [topologyOf('three', [leader, follower, follower]), /Any one of them can fail.*off site/],
  [topologyOf('three', [leader, follower, off]), /One more failure will stop sales. Switch on Studio/],
  [
    topologyOf('copy', [leader, { ...copy, ...off }, { role: 'till' }]),
    /only on the primary.*Switch on Foyer.*Studio takes its place/,
  ],
  [
    { ...topologyOf('three', [leader, off, off]), canSell: false },
    /^Sales require a quorum of two voting nodes that can reach each other/,
  ],
])('describes the cluster mode and next step for venue %#', (topology, words) => {
  expect(`${waySentence(topology)} ${saferSentence(topology)}`).toMatch(words)
})

it('offers no drill that would stop sales, and never lets a computer revoke its own access', () => {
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

it('draws the links to an unreachable computer as broken, regardless of its last report', () => {
  const { computers } = topologyOf('three', [follower, leader, off])
  expect(archesOver(computers).map(({ state }) => state)).toEqual(['feeds', 'down', 'down'])
})

it.each([
  [1, 'Switch on Foyer or Office. Only one is needed.'],
  [2, 'Switch on Foyer and Office. Sales will then start automatically.'],
])('names the computers to switch on when %i of the two must be running', (needed, says) => {
  const stop = { is: 'switch-on' as const, names: ['Foyer', 'Office'], needed }
  expect(stopWords({ topology: topologyOf('three', []), stop }, 'UTC').says).toBe(says)
})

it('explains how to restore redundancy after a replacement and after a failover', () => {
  expect(saferSentence(topologyOf('three', [leader, follower]))).toContain('Make primary')
  const tookOver = topologyOf('one', [leader, { role: 'till', isOn: false, name: 'Old' }], { isShared: true })
  expect(saferSentence(tookOver)).toBe('Switch on Old, or replace any computer that has failed.')
})
