import { expect, it } from 'vitest'
import { follower, leader, onlyTill, topologyOf } from '../../computers/example-topologies'
import { inComputers } from './venue-answers'

const fine = { question: '', value: '1 node', evidence: 'Everything is safe.', tone: 'ok' } as const
const ofNodes = { sells: fine, backup: fine, mayFail: { ...fine, tone: 'neutral' } } as const

it.each([
  ['Not set up', topologyOf('one', [leader])],
  ['Not set up', topologyOf('one', [leader, onlyTill])],
  ['Standby', topologyOf('copy', [leader, { role: 'copy' }])],
  ['1 computer', topologyOf('three', [leader, follower, follower])],
  ['No spare left', topologyOf('three', [leader, follower, { isOn: false }])],
  ['1 node', topologyOf('others', [])],
])('answers whether there is a spare with “%s”', (value, topology) => {
  expect(inComputers(ofNodes, topology, 'UTC').mayFail.value).toBe(value)
})

it('still warns while the only copy is on an unreachable computer', () => {
  const topology = topologyOf('one', [{ isOn: false }, onlyTill], {
    stop: { is: 'switch-on', names: ['Office'], needed: 1 },
  })
  expect(inComputers(ofNodes, topology, 'UTC')).toMatchObject({
    sells: { value: 'No', evidence: 'Switch on Office. Sales will then start automatically.' },
    backup: { tone: 'warn', evidence: 'It may be stored only on Office.' },
  })
})
