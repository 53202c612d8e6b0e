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

it('lists the nodes whose disk is slow by etcd’s own alert thresholds, for a write or a batch', () => {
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
])('rates a file of %s bytes against a quota of 4e9 as %s', (fileBytes, is) => {
  const space = { usedBytes: 1e8, fileBytes, quotaBytes: 4e9, seenMs: 0 }
  expect(checksOf({ space }).space()).toMatchObject({ is })
})

it('reports a store as full if it refuses writes just below its limit', () => {
  const space = { usedBytes: 3.99e9, fileBytes: 3.99e9, quotaBytes: 4e9, seenMs: 0 }
  expect(checksOf({ space }, { status: () => ({ phase: 'full' }) }).space()).toEqual({
    is: 'not-ready',
    figure: 1,
  })
})

it('warns, like the Health page, when space will run out within six months', () => {
  const space = { usedBytes: 1e9, fileBytes: 1e9, quotaBytes: 4e9, seenMs: 5 * 86_400_000 }
  const at = (growthPerDayBytes: number) => checksOf({ space: { ...space, growthPerDayBytes } }).space()
  expect([at(1e8), at(1e6)]).toEqual([
    { is: 'mind', state: 'ends', figure: 30 },
    { is: 'ready', figure: 0.25 },
  ])
})

it('counts the cluster’s nodes, not just those this till has an address for', () => {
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

it('says when all the copies are on one computer', () => {
  const on = (...computers: string[]) => {
    const nodes = computers.map((computer, n) => node(`node-${n}`, { endpoint: `http://${n}`, computer }))
    return checksOf({ nodes }).nodes()
  }
  expect(on('a', 'a', 'a')).toEqual({ is: 'ready', names: [], figure: 3, state: 'together' })
  expect(on('a', 'b', 'c')).toEqual({ is: 'ready', names: [], figure: 3 })
})

it('reports no problem if the cluster hides its status from this till’s user', () => {
  const { disks, space } = checksOf({ nodes: [node('a', {})], space: { seenMs: 0 } })
  expect([disks(), space()]).toEqual([
    { is: 'ready', state: 'unknown' },
    { is: 'ready', state: 'unknown' },
  ])
})

it('warns about a standby that is off, but not about a client-only till', () => {
  const computers = ['copy', 'till'].map(role => ({ name: `a ${role}`, role, isOn: false }))
  expect(checksOf({ nodes: [] }, { computers }).nodes()).toEqual({
    is: 'mind',
    names: ['a copy'],
    state: 'copy',
  })
})

it('warns while a replaced computer’s voting role is vacant', () => {
  const check = (length: number) =>
    checksOf({ nodes: [] }, { computers: Array(length).fill({ role: 'voter', isOn: true }) }).nodes()
  expect([check(2), check(3)]).toMatchObject([{ is: 'mind', state: 'two' }, { is: 'ready' }])
})
