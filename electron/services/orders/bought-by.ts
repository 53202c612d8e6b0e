import { keyspace, prefixEnd } from '../../data/keyspace'
import { venueOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { dayAt } from '../../terminal/venue-day'

export interface Narrowing {
  /** The maximum number of purchases to read per buyer. */
  limit?: number
  /** The year of the sale or of its performance. */
  year?: string | undefined
}

/** The orders of these buyers, newest first. */
export async function boughtBy(
  { connection, replica: { state } }: Uses<'connection' | 'replica'>,
  usernames: readonly string[],
  { limit, year }: Narrowing = {},
) {
  const { purchase } = keyspace
  const ranges = await Promise.all(
    usernames.map(username => {
      const from = purchase.prefix(username)
      return connection.range(from, prefixEnd(from), { limit })
    }),
  )
  const years = new Intl.DateTimeFormat('en', {
    year: 'numeric',
    timeZone: venueOf(state)?.timeZone ?? 'UTC',
  })
  /** The UI dates a sale by calendar day, and a performance by business day. */
  function isInYear(key: string, soldAt: string): boolean {
    if (!year || years.format(Date.parse(soldAt)) === year) return true
    const start = state.inventories.get(purchase.parts(key)?.[1] ?? '')?.event?.value.start
    return start !== undefined && dayAt(state, Date.parse(start)).startsWith(year)
  }
  const orderIds = ranges
    .flatMap(({ kvs }) => kvs)
    .flatMap(({ key, value }) => {
      const decoded = purchase.decode(value)
      return decoded.ok && isInYear(key, decoded.value.at) ? [decoded.value] : []
    })
    .sort((one, other) => (one.at < other.at ? 1 : -1))
    .map(({ orderId }) => orderId)
  return { orderIds, isIncomplete: ranges.some(({ more }) => more) }
}
