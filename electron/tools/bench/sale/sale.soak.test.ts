import { expect, it } from 'vitest'
import { startCluster } from '../../testing/cluster'
import { measureSale } from './rows'
import { startTerminals } from './terminals'

it.each(['at-once', 'held'] as const)(
  'the sales bench (%s) sells, and replays the same transactions',
  async way => {
    await using cluster = await startCluster({ nodes: 1 })
    const pairs = await measureSale(cluster, {
      way,
      watching: true,
      count: 2,
      pairs: 1,
      loadMs: 500,
      warmUps: 1,
    })
    expect(pairs).toHaveLength(1)
    for (const { ours, raw } of pairs)
      for (const { ordersPerSecond, p50Ms, p95Ms } of [ours, raw]) {
        expect(ordersPerSecond).toBeGreaterThan(0)
        expect(p50Ms).toBeGreaterThan(0)
        expect(p95Ms).toBeGreaterThanOrEqual(p50Ms)
      }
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
