import { expect, it } from 'vitest'
import type { ClusterNode } from '#shared/cluster/contract'
import { Changes } from './events'

const node = (name: string, more: Partial<ClusterNode> = {}): ClusterNode => ({
  name,
  answers: true,
  votes: true,
  role: 'follower',
  findings: [],
  ...more,
})
const picture = (nodes: ClusterNode[], quorum: 'there' | 'lost' = 'there') => ({ nodes, quorum })

it('reports the new leader, and which node was unreachable for how long', () => {
  const changes = new Changes()
  const [a, b] = [node('a', { role: 'leader' }), node('b')]
  expect(changes.since(picture([a, b]), 0)).toEqual([])
  expect(changes.since(picture([node('a', { answers: false }), b]), 1_000)).toEqual([
    { is: 'node-silent', node: 'a' },
  ])
  expect(
    changes.since(picture([node('a', { answers: false }), node('b', { role: 'leader' })]), 2_000),
  ).toEqual([{ is: 'leader', node: 'b' }])
  expect(changes.since(picture([node('a'), node('b', { role: 'leader' })]), 4_500)).toEqual([
    { is: 'node-back', node: 'a', lastedMs: 3_500 },
  ])
})

it('reports no brief outage or node recovery on a full store, since the diary records the whole outage', () => {
  const changes = new Changes()
  const well = [node('a'), node('b')]
  const full = well.map(node => ({ ...node, findings: [{ is: 'full' } as const] }))
  const looks = [picture(well), picture(full), picture(full, 'lost'), picture(full), picture(well)]
  expect(looks.flatMap((look, n) => changes.since(look, n * 1_000))).toEqual([])
})

it('distinguishes a planned pause from an outage', () => {
  const changes = new Changes()
  changes.since(picture([node('a'), node('b')]), 0)
  const silent = picture([node('a', { answers: false }), node('b', { answers: false })])
  expect(changes.since({ ...silent, pausing: 'a' }, 1_000)).toEqual([
    { is: 'node-pauses', node: 'a' },
    { is: 'node-silent', node: 'b' },
  ])
})

it('reports each planned pause in one line, however short', () => {
  const changes = new Changes()
  const well = picture([node('a'), node('b')])
  const silent = picture([node('a'), node('b', { answers: false })])
  const looks = [
    well,
    { ...well, pausing: 'a' },
    { ...well, pausing: 'b' },
    { ...silent, pausing: 'b' },
    well,
  ]
  expect(looks.flatMap((look, n) => changes.since(look, n))).toEqual([
    { is: 'node-pauses', node: 'a' },
    { is: 'node-pauses', node: 'b' },
  ])
})

it('reports a problem once, and again when it is resolved', () => {
  const changes = new Changes()
  const slow = (value: number) => node('a', { findings: [{ is: 'slow-disk', value, limit: 500 }] })
  changes.since(picture([node('a')]), 0)
  expect(changes.since(picture([slow(700)]), 1_000)).toMatchObject([{ is: 'found', finding: { value: 700 } }])
  expect(changes.since(picture([slow(800)]), 2_000)).toEqual([])
  expect(changes.since(picture([node('a', { answers: false })]), 3_000)).toMatchObject([
    { is: 'node-silent' },
  ])
  expect(changes.since(picture([node('a')]), 4_000)).toMatchObject([
    { is: 'node-back', lastedMs: 1_000 },
    { is: 'mended', lastedMs: 3_000 },
  ])
})

it('reports a node as healthy only when all its problems are resolved', () => {
  const changes = new Changes()
  const found = (...kinds: ('slow-disk' | 'little-space')[]) =>
    picture([node('a', { findings: kinds.map(is => ({ is })) })])
  changes.since(found(), 0)
  changes.since(found('slow-disk'), 1_000)
  changes.since(found('slow-disk', 'little-space'), 2_000)
  expect(changes.since(found('little-space'), 3_000)).toEqual([])
  expect(changes.since(found(), 5_000)).toEqual([{ is: 'mended', node: 'a', lastedMs: 4_000 }])
})

it('reports that sales stopped, for how long, and which nodes joined and left', () => {
  const changes = new Changes()
  changes.since(picture([node('a')]), 0)
  expect(changes.since(picture([node('a')], 'lost'), 1_000)).toEqual([{ is: 'quorum-lost' }])
  expect(changes.since(picture([node('b')]), 7_000)).toEqual([
    { is: 'quorum-back', lastedMs: 6_000 },
    { is: 'joined', node: 'b' },
    { is: 'left', node: 'a' },
  ])
})

it('names the till whose shutdown stopped the nodes', () => {
  const changes = new Changes()
  changes.since(picture([node('a')]), 0)
  expect(changes.since({ ...picture([node('a')], 'lost'), closedTill: 'T01' }, 1_000)).toEqual([
    { is: 'quorum-lost', closedTill: 'T01' },
  ])
})

it('reports a node joining and leaving once, whether its name or its endpoint is known first', () => {
  const changes = new Changes()
  const endpoint = 'http://127.0.0.1:2381'
  const [listed, asked] = [node('b', { answers: false }), node('b', { endpoint })]
  const silent = { ...asked, answers: false }
  const told = (...looks: ClusterNode[][]) =>
    looks.flatMap(more => changes.since(picture([node('a'), ...more]), 0)).map(({ is }) => is)
  expect(told([], [listed], [asked], [listed], [])).toEqual(['joined', 'left'])
  expect(told([node(endpoint, { endpoint })], [asked], [])).toEqual(['joined', 'left'])
  expect(told([silent, listed], [asked], [])).toEqual(['joined', 'left'])
})

it('reports that an unreachable node is back, even if it was not polled in between', () => {
  const changes = new Changes()
  const endpoint = 'http://a:1'
  changes.since(picture([node('a', { endpoint })]), 0)
  changes.since(picture([node('a', { endpoint, answers: false })]), 1_000)
  expect(changes.since(picture([node('a', { answers: false })]), 2_000)).toEqual([])
  expect(changes.since(picture([node('a', { endpoint })]), 5_000)).toEqual([
    { is: 'node-back', node: 'a', lastedMs: 4_000 },
  ])
})

it('reports how long sales waited for a recovery', () => {
  const changes = new Changes()
  const usual = picture([node('a')])
  changes.since(usual, 0)
  expect(changes.since({ ...usual, isRecovering: true }, 1_000)).toEqual([{ is: 'recovery-began' }])
  expect(changes.since(usual, 91_000)).toEqual([{ is: 'recovery-ended', lastedMs: 90_000 }])
})

it('reports frequent leader changes only once, although every node counts them', () => {
  const changes = new Changes()
  changes.since(picture([node('a'), node('b')]), 0)
  const findings = [{ is: 'restless', value: 4 } as const]
  expect(changes.since(picture([node('a', { findings }), node('b', { findings })]), 1_000)).toHaveLength(1)
  expect(changes.since(picture([node('a'), node('b')]), 2_000)).toEqual([])
})
