import { expect, it } from 'vitest'
import { measureSlope } from '.'
import { growCluster } from './grown-cluster'

it('the slope bench sells on top of existing orders, on each cluster in turn', async () => {
  await using few = await growCluster(20, 1)
  await using more = await growCluster(200, 1)
  const rounds = await measureSlope([few, more], { rounds: 2, warmUps: 1, commitsPerRound: 2 })
  expect(rounds).toHaveLength(2)
  for (const round of rounds) {
    expect(round.map(({ orders }) => orders)).toEqual([20, 200])
    for (const { oursMs, rawMs } of round) {
      expect(oursMs).toBeGreaterThan(0)
      expect(rawMs).toBeGreaterThan(0)
    }
  }
})
