import { expect, it } from 'vitest'
import { startCluster } from '../../testing/cluster'
import { measureBest } from '.'

it('the best-available bench sells out a hall and a standing area of the same size', async () => {
  await using cluster = await startCluster({ nodes: 1 })
  const venue = { rows: 4, blocks: [5, 6, 5] }
  const pairs = await measureBest(cluster, { clients: 4, pairs: 1, venue })
  expect(pairs).toHaveLength(1)
  for (const { ours, raw } of pairs)
    for (const figures of [ours, raw]) expect(figures.ordersPerSecond).toBeGreaterThan(0)
})
