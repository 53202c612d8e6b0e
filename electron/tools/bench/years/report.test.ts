import { expect, it } from 'vitest'
import { yearsInWords, yearsResult } from './report'

it('compares each start with that of the new venue in the same round', () => {
  const start = (ms: number, tillMb: number) => ({ etcdMs: ms, tillMs: ms / 2, tillMb, nodeMb: 2 * tillMb })
  const old = [2_000, 8_000, 9_000].map(ms => ({
    ...start(ms, 130),
    byNumberMs: 20,
    byNameMs: ms / 100,
    byScanMs: 5,
  }))
  const venues = [
    { orders: 0, starts: [1_000, 2_000, 3_000].map(ms => start(ms, 100)) },
    { orders: 50_000, starts: old },
  ]
  expect(yearsInWords(yearsResult(venues))).toEqual([
    '0 past orders: 3000 ms to the first sale (1 times), 1000 of them after etcd answered (1 times). The till holds 100 MB (1 times), and a node 200 MB.',
    '50000 past orders: 12000 ms to the first sale (3 times), 4000 of them after etcd answered (3 times). The till holds 130 MB (1.3 times), and a node 260 MB. The first order opens in 20 ms by number, 80 by name, and 5 by scan.',
  ])
})
