import { expect, it } from 'vitest'
import { startCluster } from '../../testing/cluster'
import { startTerminals } from './terminals'

it.each(['at-once', 'held'] as const)(
  'the sales bench (%s) sells, and replays the same transactions',
  async way => {
    await using cluster = await startCluster({ nodes: 1 })
    await using terminals = await startTerminals(cluster, { way, watching: true, count: 2 })
    for (const { ordersPerSecond, p50Ms, p95Ms } of [
      await terminals.sell(500),
      await terminals.repeat(500),
    ]) {
      expect(ordersPerSecond).toBeGreaterThan(0)
      expect(p50Ms).toBeGreaterThan(0)
      expect(p95Ms).toBeGreaterThanOrEqual(p50Ms)
    }
    await terminals.verify()
  },
)

it('measures the bare clients twice in a row, on a computer so busy that each terminal sells one order', async () => {
  await using cluster = await startCluster({ nodes: 1 })
  await using terminals = await startTerminals(cluster, { way: 'at-once', watching: true, count: 2 })
  await terminals.sell(0)
  for (const _ of ['uses up the stock', 'needs more'])
    expect((await terminals.repeat(2_000)).ordersPerSecond).toBeGreaterThan(0)
  await terminals.verify()
})
