import type { Closing } from '#shared/drawers/report'
import { closingKey, keyspace, prefixEnd } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { dayAt } from '../../terminal/venue-day'

const { closing } = keyspace
const closingsAtOnce = 10

/**
 * The shifts of other days that have been closed since `from`. A wrong clock can put any date on a shift or its Z report,
 * so reports are read in the order of storage, and one counts as recent if its number follows that of a recent one. A
 * report that is dated after `until` is also listed until it has been approved.
 * @param begunThen the closed shifts that began on these days
 */
export async function alsoClosedSince(
  { connection, replica }: Uses<'connection' | 'replica'>,
  { from, until }: { from: string; until: string },
  begunThen: readonly Closing[],
): Promise<Closing[]> {
  const dayOf = ({ at }: Closing) => dayAt(replica.state, Date.parse(at))
  const known = new Set(begunThen.map(({ shift }) => closingKey(shift)))
  const { kvs } = await connection.range(closing.prefix(), prefixEnd(closing.prefix()), { keysOnly: true })
  const unread = kvs.filter(({ key }) => !known.has(key)).sort((a, b) => a.createRevision - b.createRevision)
  const others: Closing[] = []
  while (unread.length > 0) {
    const stored = await Promise.all(unread.splice(-closingsAtOnce).map(({ key }) => connection.get(key)))
    const newest = stored.flatMap(kv => (kv ? closing.read(kv) : []))
    others.push(...newest)
    if (newest.every(one => dayOf(one) < from)) break
  }
  const closedThen = [...begunThen, ...others].filter(one => dayOf(one) >= from && dayOf(one) <= until)
  const firstZ = Math.min(...closedThen.map(({ z }) => z))
  return others.filter(one => one.z >= firstZ || (dayOf(one) > until && !one.approved))
}
