import { expect, it } from 'vitest'
import type { ClusterNode } from '#shared/cluster/contract'
import { copy, follower, leader, onlyTill, topologyOf } from '../../computers/example-topologies'
import { nodeRows, quotaOf } from './node-rows'

const node = (name: string, more: Partial<ClusterNode> = {}): ClusterNode => ({
  name,
  endpoint: 'http://127.0.0.1:23790',
  answers: true,
  votes: true,
  findings: [],
  ...more,
})

it('lists the primary and the standby at their real addresses, against the quota that applies to both', () => {
  const health = { nodes: [node('Weighroom', { quotaBytes: 4 })], standby: node('Foyer', { quotaBytes: 32 }) }
  const rows = nodeRows(health, topologyOf('copy', [leader, copy, onlyTill]))
  expect(rows).toMatchObject([
    { name: 'Weighroom', where: ['192.0.2.11'], duty: 'primary', state: 'healthy' },
    { name: 'Foyer', where: ['192.0.2.12'], duty: 'standby', state: 'healthy', node: health.standby },
  ])
  expect(quotaOf(rows)).toBe(4)
})

it('keeps the row of a computer that is off or still copying', () => {
  const topology = topologyOf('three', [leader, follower, { isOn: false }, { role: 'till', node: 'copying' }])
  const states = nodeRows({ nodes: [node('Weighroom'), node('Foyer')] }, topology).map(({ state }) => state)
  expect(states).toEqual(['healthy', 'healthy', 'unreachable', 'copying'])
})

it('does not call an external node unreachable if this till has no address for it', () => {
  const nodes = [
    node('a', { endpoint: 'https://10.0.0.1:2379' }),
    node('b', { endpoint: undefined, computer: '10.0.0.2', answers: false }),
  ]
  expect(nodeRows({ nodes }, undefined)).toMatchObject([
    { where: ['10.0.0.1:2379'], state: 'healthy' },
    { where: ['10.0.0.2'], state: 'unknown' },
  ])
})
