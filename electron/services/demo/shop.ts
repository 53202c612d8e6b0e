import { usualShopSettings } from '#shared/shop/settings'
import { absent, put, unchanged } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { venueFormatVersion } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { TerminalParts } from '../../terminal/uses'

/** This performance goes on sale online in a week, except for those who have the access code. */
const priorityEventId = 'glasshouse-riot'
const weekMs = 7 * 86_400_000

/** Sets up the demo's online shop, but leaves it off. It needs the upgraded format version. */
export async function stockShop({ connection, replica, clock }: TerminalParts): Promise<void> {
  const { event, config } = keyspace
  const stored = await connection.get(event.key(priorityEventId))
  if (!stored || venueFormatVersion(replica.state) < formatVersions.entries) return
  const settings = {
    ...usualShopSettings,
    port: 0,
    notOnline: ['member', 'comp'],
    companionPrice: 'carer',
    donationsMinor: [2_00, 5_00, 10_00],
  }
  const code = { code: 'FRIENDS', opensAt: instantOf(clock), priceTypes: ['member'], productionIds: [] }
  const onlineFrom = new Date(Math.ceil((clock.now() + weekMs) / 3_600_000) * 3_600_000).toISOString()
  await connection.txn({
    compare: [absent(config.shop.key()), unchanged(stored.key, stored.modRevision)],
    success: [
      put(config.shop.key(), config.shop.encode(settings)),
      put(config.accessCodes.key(), config.accessCodes.encode({ accessCodes: [code] })),
      put(stored.key, event.encode({ ...event.edit(stored), onlineFrom })),
    ],
  })
}
