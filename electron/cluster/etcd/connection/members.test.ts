import { expect, it } from 'vitest'
import { withOneLeader } from './members'

it('a member that missed the last election is not the leader, even if it claims to be', () => {
  const said = { answers: true, roundTripMs: 1, mayMaintain: true } as const
  const statuses = withOneLeader([
    { ...said, endpoint: 'a', raftTerm: 5, leader: true },
    { ...said, endpoint: 'b', raftTerm: 6, leader: true },
    { ...said, endpoint: 'c', raftTerm: 6, leader: false },
    { endpoint: 'd', answers: false, problem: 'no answer' },
  ])
  expect(statuses.map(status => status.answers && status.leader)).toEqual([false, true, false, false])
})
