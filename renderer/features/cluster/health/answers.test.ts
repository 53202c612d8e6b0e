import { describe, expect, it } from 'vitest'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { ClusterHealth, ClusterNode } from '#shared/cluster/contract'
import { follower, leader, topologyOf } from '../../computers/example-topologies'
import { agoText, canSell, howLongConfirmed, howLongSpace, whatMayFail } from './answers'
import { type Circumstances, toDo as findings } from './to-do'

const node = (name: string, more: Partial<ClusterNode> = {}): ClusterNode => ({
  name,
  answers: true,
  votes: true,
  role: 'follower',
  computer: name,
  findings: [],
  endpoint: `http://${name}:2379`,
  ...more,
})
const now = Date.parse('2031-05-01T19:00:00Z')
const health = (more: Partial<ClusterHealth> = {}): ClusterHealth => ({
  at: '2031-05-01T19:00:00Z',
  events: [],
  openBaskets: 0,
  runBy: 'this-till',
  mayMaintain: true,
  lastWrite: { at: '2031-05-01T18:59:58Z', ms: 4 },
  lastBackup: { takenAt: '2031-05-01T18:00:00Z', bytes: 1, keys: 1 },
  mayFail: { computers: 1, nodes: 1 },
  space: { usedBytes: 1e9, quotaBytes: 4e9, seenMs: 0 },
  nodes: [node('a', { role: 'leader' }), node('b'), node('c')],
  ...more,
})
const silent = (name: string) => node(name, { answers: false, findings: [{ is: 'silent' }] })

describe('can we sell?', () => {
  it('is based on a confirmed write', () => {
    expect(canSell(health(), 'selling', now)).toMatchObject({
      value: 'Yes',
      evidence: 'A test write took 4 ms (2 s ago).',
    })
  })

  it('blames a full disk rather than a cluster that is still confirming writes', () => {
    const evidence = 'This computer’s disk is full.'
    expect(canSell(health(), 'disk-full', now)).toMatchObject({ value: 'No', evidence })
    const space = { usedBytes: 1e6, fileBytes: 1e6, quotaBytes: 1e6, endsWithDisk: true, seenMs: 0 }
    expect(howLongSpace(health({ space, diskFreeBytes: 0 }))).toMatchObject({ evidence })
  })

  it('says how many nodes are missing', () => {
    const nodes = [node('a'), silent('b'), silent('c')]
    expect(canSell(health({ nodes }), 'no-quorum', now).evidence).toBe(
      '1 of 3 nodes is reachable, but a quorum needs 2. All completed sales are safe.',
    )
  })

  it('is unknown once the last write is stale', () => {
    expect(canSell(health(), 'selling', now + 15_000)).toMatchObject({ value: 'Unknown', tone: 'warn' })
  })

  it('is no if the cluster rejects writes, even when its nodes are healthy', () => {
    for (const phase of ['full', 'refused', 'no-quorum'] as const)
      expect(canSell(health(), phase, now)).toMatchObject({ value: 'No', tone: 'danger' })
  })
})

describe('is there a spare?', () => {
  it('counts computers when the nodes are spread across several', () => {
    expect(whatMayFail(health())).toMatchObject({ value: '1 computer', tone: 'ok' })
    const nodes = ['a', 'b', 'c'].map(name => node(name, { computer: 'here' }))
    expect(whatMayFail(health({ nodes, mayFail: { computers: 0, nodes: 1 } }))).toMatchObject({
      value: '1 node',
      evidence: 'All 3 nodes run on one computer. Sales stop if it fails.',
    })
    expect(whatMayFail(health({ nodes, mayFail: { computers: 0, nodes: 1 } }), 'T01')).toMatchObject({
      value: '1 node',
      evidence: 'No spare computer. Sales stop if T01 fails or is closed.',
    })
  })

  it('is unknown if the nodes cannot be queried', () => {
    const nodes = [node('a'), node('b', { endpoint: undefined, answers: false })]
    expect(whatMayFail(health({ nodes, mayFail: { computers: -1, nodes: -1 } })).value).toBe('Unknown')
  })

  it('warns when one more failure would stop selling', () => {
    const nodes = [node('a'), node('b'), silent('c')]
    expect(whatMayFail(health({ nodes, mayFail: { computers: 0, nodes: 0 } }))).toMatchObject({
      value: '1 node down',
      tone: 'warn',
    })
  })
})

it.each([
  [undefined, '75% free'],
  [-5e6, 'For years'],
  [1e9, '3 days'],
  [4e9, 'Less than a day'],
])('estimates how long space will last at a growth of %s bytes a day', (growthPerDayBytes, value) => {
  const space = { usedBytes: 1e9, quotaBytes: 4e9, seenMs: 7_200_000, growthPerDayBytes }
  expect(howLongSpace(health({ space }))).toMatchObject({ value })
})

it('shows how many more orders fit until the growth rate is known', () => {
  const space = { usedBytes: 1e6, quotaBytes: 4 * 1024 ** 3, seenMs: 0 }
  expect(howLongSpace(health({ space })).evidence).toContain('room for up to 750,000 orders')
})

it('measures space by file size, as etcd does, however little of the file is in use', () => {
  const space = { usedBytes: 1e8, fileBytes: 3.8e9, quotaBytes: 4e9, seenMs: 7_200_000, growthPerDayBytes: 1 }
  expect(howLongSpace(health({ space }))).toMatchObject({ value: '5% free', tone: 'warn' })
})

it('derives the percentage, size and remaining order capacity from the same figure', () => {
  const space = { usedBytes: 3.9e9, fileBytes: 4.15e9, quotaBytes: 4.3e9, seenMs: 0 }
  expect(howLongSpace(health({ space }))).toMatchObject({
    value: '3% free',
    evidence: expect.stringMatching(/^4\.2\sGB of 4\.3\sGB used.* 26,000 orders/),
  })
})

it('shows the file size when the store is full', () => {
  const nodes = [node('a', { findings: [{ is: 'full' }] })]
  const space = { usedBytes: 4.1e9, fileBytes: 4.3e9, quotaBytes: 4.3e9, seenMs: 0 }
  expect(howLongSpace(health({ nodes, space })).evidence).toMatch(/^4\.3\sGB of 4\.3\sGB used\.$/)
})

it('shows the free space under a raised quota while the alarm is still active', () => {
  const nodes = [node('a', { findings: [{ is: 'full' }] })]
  const space = { usedBytes: 2e9, fileBytes: 2e9, quotaBytes: 8e9, seenMs: 0 }
  expect(howLongSpace(health({ nodes, space })).value).toBe('75% free')
})

it.each([
  [3.9, /^3\smin ago$/],
  [179, /^2\s\S+ ago$/],
])('rounds an age of %d minutes down, as the Backups page does', (minutes, age) => {
  expect(agoText(new Date(now - minutes * 60_000).toISOString(), now)).toMatch(age)
})

it('does not report a sale as fast while sales are stopped', () => {
  const fast = health({ confirmation: { medianMs: 46, slowMs: 80, count: 9 } })
  expect(howLongConfirmed(fast, false).tone).toBe('ok')
  expect(howLongConfirmed(fast, true)).toMatchObject({ value: 'Stopped', tone: 'danger' })
})

describe('the to-do list', () => {
  const nothing = { sales: [], tills: [], conflicts: [], locks: [] }
  const toDo = (health: ClusterHealth, phase: TerminalStatus['phase'], missing: Circumstances['missing']) =>
    findings({ health, status: { phase }, missing })

  it('counts recovery conflicts, wrong clocks and missing computers, with or without the health', () => {
    const circumstances: Circumstances = {
      status: { phase: 'selling', clockDeviations: [{ terminalId: 'T02', aheadMs: 9e7, isSure: true }] },
      missing: { ...nothing, conflicts: [{} as never] },
      topology: topologyOf('three', [leader, follower, { isOn: false }]),
    }
    for (const known of [health({ runBy: 'computers' }), undefined])
      expect(findings({ ...circumstances, health: known }).map(({ is }) => is)).toEqual([
        'computers',
        'conflicts',
        'clock of T02',
      ])
  })

  it('asks for a backup if the last one is old and no other is scheduled', () => {
    const lastBackup = { takenAt: '2031-04-29T18:00:00Z', bytes: 1, keys: 1 }
    expect(toDo(health({ lastBackup }), 'selling', nothing)).toMatchObject([{ is: 'no-backup' }])
    expect(toDo(health({ lastBackup, nextBackupAt: '2031-05-01T19:01:00Z' }), 'selling', nothing)).toEqual([])
  })

  it('ignores the node that a drill has stopped, but not a second one', () => {
    const task = { task: { task: 'drill', node: 'c' }, since: '', phase: 'running' } as const
    expect(toDo(health({ task, nodes: [node('a'), node('b'), silent('c')] }), 'selling', nothing)).toEqual([])
    expect(
      toDo(health({ task, nodes: [node('a'), silent('b'), silent('c')] }), 'no-quorum', nothing),
    ).toMatchObject([{ says: 'b is unreachable' }])
  })

  it('has a single item for a store that is both full and low on space', () => {
    const nodes = [node('a', { findings: [{ is: 'full' }, { is: 'little-space', value: 1, limit: 0.95 }] })]
    expect(toDo(health({ nodes }), 'full', nothing).map(({ is }) => is)).toEqual(['full'])
  })

  it('ignores a node that pauses while space is reclaimed', () => {
    const nodes = [node('a'), node('b'), silent('c')]
    const task = { task: { task: 'make-room' }, since: '', phase: 'running' } as const
    expect(toDo(health({ nodes }), 'selling', nothing)).toMatchObject([{ is: 'silent' }])
    expect(toDo(health({ nodes, task }), 'selling', nothing)).toEqual([])
    expect(toDo(health({ task }), 'no-quorum', nothing)).toEqual([])
    expect(canSell(health({ task }), 'no-quorum', 0).evidence).toContain('Space is being reclaimed')
  })

  it('suggests reclaiming space in a nearly full store before its growth rate is known', () => {
    const full = health({ space: { usedBytes: 3.9e9, fileBytes: 3.9e9, quotaBytes: 4e9, seenMs: 0 } })
    expect(toDo(full, 'selling', nothing)).toMatchObject([
      { says: 'Only 2% of the venue’s storage is free', task: { task: 'make-room' } },
    ])
    expect(toDo({ ...full, mayFail: { ...full.mayFail, nodes: 0 } }, 'selling', nothing)).toMatchObject([
      { page: 'maintenance' },
    ])
    expect(howLongSpace(full).evidence).toMatch(/used\. That leaves room for up to 18,000 orders\.$/)
  })

  it('does not offer to reclaim space while a node is unreachable, because that would be refused', () => {
    const space = { usedBytes: 3.9e9, fileBytes: 3.9e9, quotaBytes: 4e9, seenMs: 0 }
    const found = node('a', { findings: [{ is: 'little-space', value: 0.96, limit: 0.95 }] })
    for (const first of [node('a'), found]) {
      const items = toDo(health({ space, nodes: [first, node('b'), silent('c')] }), 'selling', nothing)
      expect(items.map(({ next, task, page }) => [next, task?.task ?? page])).toEqual([
        [expect.any(String), 'start'],
        ['Reclaim space as soon as all nodes are reachable. No sales are deleted.', undefined],
      ])
    }
  })

  it('warns half a year before storage will be full, once growth has been observed for a few days', () => {
    const filling = (days: number, seenDays: number, more = {}) => {
      const space = {
        usedBytes: 3e9,
        quotaBytes: 4e9,
        growthPerDayBytes: 1e9 / days,
        seenMs: seenDays * 86_400_000,
      }
      return health({ space: { ...space, ...more } })
    }
    expect(toDo(filling(160, 7), 'selling', nothing)).toMatchObject([
      { says: 'At this rate, the venue’s storage will be full in 160 days', task: { task: 'make-room' } },
    ])
    expect(howLongSpace(filling(160, 7))).toMatchObject({ value: '160 days', tone: 'warn' })
    expect(toDo(filling(160, 7, { endsWithDisk: true }), 'selling', nothing)[0]?.next).toMatch(
      /disk is running out of space/,
    )
    expect(toDo(filling(200, 7), 'selling', nothing)).toEqual([])
    expect(toDo(filling(160, 0.1), 'selling', nothing)).toEqual([])
  })

  it('is empty when everything is healthy', () => {
    expect(toDo(health(), 'selling', nothing)).toEqual([])
  })

  it('asks for a USB backup when no backup has been taken off site for a week', () => {
    const ago = (days: number) => new Date(Date.parse(health().at) - days * 86_400_000).toISOString()
    const lastBackup = { takenAt: ago(0), bytes: 1, keys: 1, oldestAt: ago(30) }
    const due = (stickAt?: string) =>
      toDo(health({ lastBackup, stickAt }), 'selling', nothing).map(({ is }) => is)
    expect([due(), due(ago(8)), due(ago(6))]).toEqual([['stick'], ['stick'], []])
  })

  it('offers a one-click fix when the till runs the nodes itself', () => {
    const nodes = [node('a'), silent('b'), silent('c')]
    expect(toDo(health({ nodes }), 'no-quorum', nothing)).toMatchObject([
      { says: 'b and c are unreachable', task: { task: 'start', node: 'b' } },
    ])
    expect(toDo(health({ nodes, runBy: 'others' }), 'no-quorum', nothing)[0]).not.toHaveProperty('task')
  })

  it('refers the admin to the inviting till when that till runs the nodes', () => {
    const damaged = node('b', { findings: [{ is: 'corrupt' }] })
    for (const nodes of [[silent('a')], [damaged]]) {
      const [first] = toDo(health({ nodes, runBy: 'inviting-till' }), 'selling', nothing)
      expect(first?.next).toContain('on the till that invited this one')
      expect(first).not.toHaveProperty('task')
      expect(first).not.toHaveProperty('page')
    }
  })

  it('lists a nearly full disk first, because the nodes need it to save data', () => {
    const nodes = [silent('a'), node('b'), node('c')]
    const [first] = toDo(health({ nodes, diskFreeBytes: 3e6 }), 'selling', nothing)
    expect(first).toMatchObject({ is: 'disk', isUrgent: true })
  })

  it('suggests checking the disks when the nodes respond but no writes are confirmed', () => {
    expect(toDo(health(), 'no-quorum', nothing)).toMatchObject([{ is: 'not-saving', isUrgent: true }])
  })

  it('suggests reclaiming space as soon as a write is refused for lack of it, but only offers the task to authorised users', () => {
    expect(toDo(health(), 'full', nothing)).toMatchObject([{ is: 'full', task: { task: 'make-room' } }])
    const [first] = toDo(health({ mayMaintain: false }), 'full', nothing)
    expect(first).not.toHaveProperty('task')
    expect(first?.next).toContain('Ask your cluster administrator')
  })

  it('suggests starting the tills that may have lost sales, and resolving the missing sales', () => {
    const sale = {
      lostId: 'o1',
      orderId: 'o1',
      terminalId: 'T01',
      number: 'T01-000007',
      status: 'sold' as const,
      at: '2026-12-01T19:00:00Z',
      currency: 'EUR',
      totalMinor: 40_00,
      places: ['A Recital, Row A, seat 4'],
      tickets: 1,
    }
    const tills = [{ terminalId: 'T02', name: 'Foyer' }]
    expect(toDo(health(), 'selling', { sales: [sale], tills, conflicts: [], locks: [] })).toMatchObject([
      { is: 'not-compared', says: 'Seats sold at Foyer (T02) may appear to be available', page: 'backups' },
      { is: 'missing', says: '1 sale is missing from the cluster', page: 'backups' },
    ])
  })
})
