import { describe, expect, it } from 'vitest'
import type { NodeState } from '#shared/computers/topology'
import { commonEtcd } from '../node/program'
import { isDependedOn } from '../stay-awake'
import { heirIn } from './heir'
import { isWhole, startsUnasked } from './may-start'
import { nextStep } from './next-step'
import { merged, type Roster, withKeepsData, withStruck } from './roster'
import type { Sight } from './word'

const each = <T>(make: (rank: number) => T) =>
  Object.fromEntries([...'abcd'].map((id, rank) => [id, make(rank)]))
const member = (computer: string, votes = true) => ({ computer, memberId: computer, votes, since: 0 })

/** A venue with the computers `a` to `d`, as seen by `a`. Those in `on` respond with their node's state and index. */
function sight(
  voters: string,
  copy: string,
  on: Record<string, [NodeState, number?]>,
  votes: 1 | 3 = 3,
  main = 'a',
): Sight {
  const list = [...voters, ...copy].map(id => member(id, id !== copy))
  const roster: Roster = {
    houseId: 'house',
    namespace: '',
    isOnNetwork: true,
    computers: each(rank => ({
      edition: 0,
      host: '',
      rank,
      etcd: rank === 2 ? '3.5' : '3.6',
      ports: { door: 1, client: 2, peer: 3 },
    })),
    keepsData: each(() => ({ edition: 0, is: true })),
    struck: [],
    generation: {
      number: 1,
      at: '',
      token: '',
      wish: { edition: 0, votes, main, isChosen: true },
      members: { edition: 0, list },
    },
  }
  const words = Object.entries(on).map(
    ([memberId, [state, index = 9]]) =>
      [memberId, { reaches: {}, node: { memberId, state, index, earlierIndex: index, term: 1 } }] as const,
  )
  return { me: 'a', roll: roster, reached: { a: 9 }, words: new Map(words) }
}

it('keeps a computer awake only while it holds the data of other computers', () => {
  const { roll: roster } = sight('a', 'b', {})
  expect(isDependedOn(roster, 'a')).toBe(true)
  expect(isDependedOn(withKeepsData(roster, 'c', false), 'c')).toBe(false)
  expect(isDependedOn([...'bcd'].reduce(withStruck, roster), 'a')).toBe(false)
})

describe('the leader', () => {
  it('transfers leadership instead of removing itself', () => {
    const seen = sight('abc', '', { a: ['leads'], b: ['follows'], c: ['follows'] }, 1, 'b')
    expect(nextStep(seen, 'a')).toEqual({ is: 'hand-over', computer: 'b' })
  })

  it('keeps a voter that is switched off, and removes a replaced one before adding its successor', () => {
    const seen = sight('abc', '', { a: ['leads'], b: ['follows'], d: ['stopped'] })
    expect(nextStep(seen, 'a')).toBeUndefined()
    expect(nextStep({ ...seen, roll: withStruck(seen.roll, 'c') }, 'a')).toEqual({
      is: 'remove',
      computer: 'c',
    })
  })

  it('adds a second voter only when a third computer is on and the standby has caught up', () => {
    const stepOf = (on: Parameters<typeof sight>[2]) => nextStep(sight('a', 'b', on), 'a')?.is
    expect(stepOf({ a: ['leads'], b: ['follows'] })).toBeUndefined()
    expect(stepOf({ a: ['leads'], b: ['copying'], c: ['stopped'] })).toBe('wait')
    expect(stepOf({ a: ['leads'], b: ['follows'], c: ['stopped'] })).toBe('promote')
  })
})

describe('a primary that starts alone', () => {
  const alone = sight('a', 'b', { a: ['stopped'] })

  it.each([
    [0.5, false, true],
    [2, false, false],
    [6 * 1_440, true, true],
    [8 * 1_440, true, false],
    [-5, true, false],
  ])('%d minutes after stopping (clean: %s) starts without a prompt: %s', (minutes, isClean, expected) => {
    expect(startsUnasked(alone, { at: 0, isClean }, minutes * 60_000)).toBe(expected)
  })

  it('stays down with an empty or older node', () => {
    expect([undefined, 8, 9].map(index => isWhole(alone, member('a'), index))).toEqual([false, false, true])
  })

  it('runs the etcd that every computer has', () => {
    expect(commonEtcd(alone.roll)).toBe('3.5')
  })
})

it('offers a failover on the computer with the most up-to-date log, and only while there is no leader', () => {
  expect(heirIn(sight('abc', '', { a: ['waiting', 5], b: ['asking', 7] }))).toBe('b')
  expect(heirIn(sight('abc', '', { a: ['follows', 5], b: ['leads', 7] }))).toBeUndefined()
})

it('prefers the higher generation, or the later of two equal ones, regardless of merge order', () => {
  const { roll: roster } = sight('a', 'b', {})
  const begun = (number: number, at: string) => ({
    ...roster,
    generation: { ...roster.generation, number, at, token: at },
  })
  for (const [loser, winner] of [
    [begun(2, '20:00'), begun(3, '19:00')],
    [begun(2, '20:00'), begun(2, '20:01')],
  ] as const)
    expect([merged(loser, winner), merged(winner, loser)]).toEqual([winner, winner])
})
