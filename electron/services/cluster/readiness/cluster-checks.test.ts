import { expect, it } from 'vitest'
import type { ClusterHealth, ClusterNode } from '#shared/cluster/contract'
import { clusterChecks } from './cluster-checks'

const node = (name: string, more: Partial<ClusterNode>): ClusterNode => ({
  name,
  answers: true,
  votes: true,
  findings: [],
  ...more,
})
const checksOf = (health: Partial<ClusterHealth>, more = {}) =>
  clusterChecks({ health: () => health, status: () => ({ phase: 'selling' }), ...more } as Parameters<
    typeof clusterChecks
  >[0])

it('names the nodes whose disk is slow by etcd’s own alerts, for a write or for a batch', () => {
  const nodes = [
    node('a', { fsyncMs: 40, commitMs: 90 }),
    node('b', { fsyncMs: 700, commitMs: 90 }),
    node('c', { fsyncMs: 40, commitMs: 300 }),
  ]
  expect(checksOf({ nodes }, { computers: nodes }).disks()).toEqual({
    is: 'mind',
    names: ['b', 'c'],
    figure: 700,
  })
  expect(checksOf({ nodes: nodes.slice(0, 1) }).disks()).toMatchObject({ is: 'ready', figure: 90 })
})

it.each([
  [1e9, 'ready'],
  [3.4e9, 'mind'],
  [3.9e9, 'not-ready'],
])('says of a file of %s bytes, of 4e9 that it may have: %s', (fileBytes, is) => {
  const space = { usedBytes: 1e8, fileBytes, quotaBytes: 4e9, seenMs: 0 }
  expect(checksOf({ space }).space()).toMatchObject({ is })
})

it('calls a store full that refuses writes just below its limit', () => {
  const space = { usedBytes: 3.99e9, fileBytes: 3.99e9, quotaBytes: 4e9, seenMs: 0 }
  expect(checksOf({ space }, { status: () => ({ phase: 'full' }) }).space()).toEqual({
    is: 'not-ready',
    figure: 1,
  })
})

it('warns as Health does when the space ends within half a year', () => {
  const space = { usedBytes: 1e9, fileBytes: 1e9, quotaBytes: 4e9, seenMs: 5 * 86_400_000 }
  const at = (growthPerDayBytes: number) => checksOf({ space: { ...space, growthPerDayBytes } }).space()
  expect([at(1e8), at(1e6)]).toEqual([
    { is: 'mind', state: 'ends', figure: 30 },
    { is: 'ready', figure: 0.25 },
  ])
})

it('counts the nodes of the cluster, not those that this till has an address of', () => {
  const [a, b] = [node('a', { endpoint: 'http://a:2379' }), node('b', { endpoint: 'http://b:2379' })]
  expect(checksOf({ nodes: [a, b] }).nodes()).toEqual({ is: 'ready', names: [], figure: 2 })
  expect(checksOf({ nodes: [a, { ...b, answers: false }] }).nodes()).toMatchObject({
    is: 'mind',
    names: ['b'],
  })
  const unknown = node('b', { answers: false })
  expect(checksOf({ nodes: [a, unknown] }).nodes()).toEqual({
    is: 'mind',
    names: ['b'],
    isNameless: true,
    state: 'no-address',
  })
})

it('holds nothing against a cluster that does not tell this till’s user how it is', () => {
  const { disks, space } = checksOf({ nodes: [node('a', {})], space: { seenMs: 0 } })
  expect([disks(), space()]).toEqual([
    { is: 'ready', state: 'unknown' },
    { is: 'ready', state: 'unknown' },
  ])
})

it('warns of a copy that is off, and not of a mere till', () => {
  const computers = ['copy', 'till'].map(role => ({ name: `a ${role}`, role, isOn: false }))
  expect(checksOf({ nodes: [] }, { computers }).nodes()).toEqual({
    is: 'mind',
    names: ['a copy'],
    state: 'copy',
  })
})

it('warns while a replaced computer’s vote is vacant', () => {
  const check = (length: number) =>
    checksOf({ nodes: [] }, { computers: Array(length).fill({ role: 'voter', isOn: true }) }).nodes()
  expect([check(2), check(3)]).toMatchObject([{ is: 'mind', state: 'two' }, { is: 'ready' }])
})
