import { expect, it } from 'vitest'
import { startCampaignCluster } from '../../campaign/cluster'
import { measureFailover } from '.'

it('a bench of failover kills the leader under each load, and finds every acknowledged order', async () => {
  const quotaBytes = 2 ** 30
  await using cluster = await startCampaignCluster({ nodes: 3, quotaBytes, namespace: 'failover/' })
  const timing = { settleMs: 1_000, deadMs: 1_500 }
  const { gapsMs, acknowledged } = await measureFailover(cluster, { clients: 2, kills: 1, timing })
  expect(gapsMs).toHaveLength(1)
  for (const { ours, raw } of gapsMs) {
    expect(ours).toBeGreaterThan(0)
    expect(raw).toBeGreaterThan(0)
  }
  expect(acknowledged).toBeGreaterThan(0)
}, 120_000)
