import { expect, it } from 'vitest'
import type { MemberStatus } from '../model'
import { LastingFindings } from './findings'
import type { NodePerformance } from './pace'

const status = (more: Partial<MemberStatus & { answers: true }> = {}): MemberStatus => ({
  endpoint: 'http://a:1',
  answers: true,
  memberId: 'a',
  version: '3.6.11',
  leader: true,
  learner: false,
  mayMaintain: true,
  raftTerm: 1,
  raftIndex: 1,
  appliedIndex: 1,
  alarms: [],
  roundTripMs: 1,
  dbSizeBytes: 1e6,
  dbInUseBytes: 1e6,
  ...more,
})
const pace = (more: Partial<NodePerformance> = {}): NodePerformance => ({
  quotaBytes: 4e9,
  fsyncMs: 3,
  commitMs: 8,
  peerMs: 1,
  leaderChanges: 0,
  handOvers: 0,
  proposalsFailed: 0,
  ...more,
})
const minutes = 60_000

it('reports a slow disk only after it has been slow for ten minutes', () => {
  const findings = new LastingFindings()
  const at = (now: number, fsyncMs: number) =>
    findings.of({ name: 'a', status: status(), pace: pace({ fsyncMs }) }, now * minutes)
  expect(at(0, 700)).toEqual([])
  expect(at(5, 20)).toEqual([])
  expect(at(6, 700)).toEqual([])
  expect(at(15, 800)).toEqual([])
  expect(at(16, 900)).toEqual([{ is: 'slow-disk', value: 900, limit: 500 }])
})

it('still reports a slow disk if the node or its metrics were unreachable for part of that time', () => {
  const findings = new LastingFindings()
  const slow = { name: 'a', status: status(), pace: pace({ fsyncMs: 700 }) }
  const found = [{ is: 'slow-disk', value: 700, limit: 500 }]
  const silent = { endpoint: 'http://a:1', answers: false, problem: 'no answer' } as const
  expect(findings.of(slow, 0)).toEqual([])
  expect(findings.of({ ...slow, status: silent, pace: undefined }, 4 * minutes)).toEqual([{ is: 'silent' }])
  expect(findings.of({ ...slow, pace: undefined }, 5 * minutes)).toEqual([])
  expect(findings.of(slow, 10 * minutes)).toEqual(found)
  expect(findings.of({ ...slow, pace: undefined }, 11 * minutes)).toEqual(found)
  expect(findings.of({ ...slow, pace: pace() }, 12 * minutes)).toEqual([])
})

it.each([
  ['more than five changes a second fail', pace({ proposalsFailed: 4_600 }), {}, ['failing']],
  ['some changes fail, as in an election', pace({ proposalsFailed: 600 }), {}, []],
  [
    // As in the tests of etcd's alerts: `contrib/mixin/test.yaml`.
    'a third of a large file is in use',
    pace(),
    { dbSizeBytes: 1e9, dbInUseBytes: 3e8 },
    ['much-unused'],
  ],
  ['most of it is in use', pace(), { dbSizeBytes: 1e9, dbInUseBytes: 7e8 }, []],
  ['there is little to save', pace(), { dbSizeBytes: 1e9, dbInUseBytes: 5e7 }, []],
  [
    'a file is nearly as large as it may be, however little of it is in use',
    pace(),
    { dbSizeBytes: 3.9e9, dbInUseBytes: 5e7 },
    ['little-space'],
  ],
])('reports the same as etcd’s own alerts when %s', (_, measured, sizes, found) => {
  const findings = new LastingFindings()
  const node = { name: 'a', status: status(sizes), pace: measured }
  expect(findings.of(node, 0)).toEqual([])
  expect(findings.of(node, 10 * minutes).map(({ is }) => is)).toEqual(found)
})

it('immediately reports an unreachable node, a full store and an old version', () => {
  const findings = new LastingFindings()
  const of = (status: MemberStatus) =>
    findings.of({ name: 'a', status: status, pace: pace() }, 0).map(({ is }) => is)
  expect(of({ endpoint: 'http://a:1', answers: false, problem: 'no answer' })).toEqual(['silent'])
  expect(of(status({ alarms: ['NOSPACE'] }))).toEqual(['full'])
  expect(of(status({ version: '3.4.23' }))).toEqual(['old-version'])
})

it('asks for a newer etcd if users can read more than they should, but only if the cluster has users', () => {
  const found = (more: Parameters<typeof status>[0]) =>
    new LastingFindings().of({ name: 'a', status: status(more), pace: pace() }, 0)
  expect(found({ version: '3.6.13', hasUsers: true })).toEqual([{ is: 'users-read-too-much' }])
  expect(found({ version: '3.6.14', hasUsers: true })).toEqual([])
  expect(found({ version: '3.6.13' })).toEqual([])
  expect(found({ version: '3.6.10', hasUsers: true })).toEqual([{ is: 'old-version' }])
})

it('ignores a requested leader change while the old leader is unreachable and after it restarts', () => {
  const findings = new LastingFindings()
  const a = { name: 'a', status: status(), pace: pace({ leaderChanges: 4 }) }
  const beside = (other: NodePerformance | undefined, now: number) =>
    findings.of(a, now * minutes, [a, { name: 'b', status: status(), pace: other }]).map(({ is }) => is)
  expect(beside(pace({ handOvers: 2 }), 0)).toEqual([])
  expect(beside(undefined, 1)).toEqual([])
  expect(beside(pace(), 2)).toEqual([])
  expect(beside(pace(), 20)).toEqual(['restless'])
})
