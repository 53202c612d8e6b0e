import { expect, it } from 'vitest'
import { findBrowser } from '../../../hosts/browser/find-browser'
import { ensureBuilt } from '../../testing/built'
import { withoutCaddy } from '../../testing/caddy'
import { startCluster } from '../../testing/cluster'
import { rush } from '.'

it.skipIf(withoutCaddy || !findBrowser())(
  'gives every paying visitor tickets, although the till is killed in a rush (needs Caddy and a browser)',
  async () => {
    await ensureBuilt()
    await using cluster = await startCluster()
    const found = await rush(cluster, { visitors: 30, seats: 40, kills: true })
    expect(found).toMatchObject({ soldTwice: 0, paidWithoutTickets: 0, errorKinds: [], ok: true })
    for (const count of [found.orders, found.soldOut]) expect(count).toBeGreaterThan(0)
  },
  400_000,
)
