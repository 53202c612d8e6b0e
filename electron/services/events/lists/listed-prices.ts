import type { NewPrice } from '#shared/events/make-events'
import type { Compare, Op } from '../../../cluster/etcd/model'
import { put, unchanged } from '../../../cluster/etcd/txn'
import type { Uses } from '../../../terminal/uses'
import { distinct, entriesOf, listSetting, withEntries } from './entries'

/** Adds these prices' types to the venue's list in the same transaction. The counter's price keys come from that list. */
export async function listedPrices(
  { connection, replica, clock }: Uses<'connection' | 'replica' | 'clock'>,
  prices: readonly NewPrice[],
): Promise<{ compare: Compare[]; also: Op[] }> {
  const setting = listSetting('priceTypes')
  const kv = await connection.get(setting.key())
  const stored = kv && setting.edit(kv)
  const compare = [unchanged(setting.key(), kv?.modRevision ?? 0)]
  if (prices.every(({ priceType }) => stored?.types?.some(one => one.priceType === priceType)))
    return { compare, also: [] }
  const kinds = prices.map(({ priceMinor: _, ...kind }) => kind)
  const entries = distinct([...entriesOf(replica.state, 'priceTypes', clock.now(), stored), ...kinds])
  return { compare, also: [put(setting.key(), setting.encode(withEntries('priceTypes', stored, entries)))] }
}
