import { keyspace, prefixEnd } from '../../keyspace'
import { dayAt } from '../../terminal/house-day'
import type { Uses } from '../../terminal/uses'

export interface Narrowing {
  /** How many purchases of each buyer are read. */
  limit?: number
  /** The year of the sale or of its performance. */
  year?: string | undefined
}

/** The orders of these buyers, the latest first. */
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
  const isInYear = (at: string | undefined) => !year || (at && dayAt(state, Date.parse(at)).startsWith(year))
  const startOf = (key: string) => state.houses.get(purchase.parts(key)?.[1] ?? '')?.event?.value.start
  const orderIds = ranges
    .flatMap(({ kvs }) => kvs)
    .flatMap(({ key, value }) => {
      const decoded = purchase.decode(value)
      return decoded.ok && (isInYear(decoded.value.at) || isInYear(startOf(key))) ? [decoded.value] : []
    })
    .sort((one, other) => (one.at < other.at ? 1 : -1))
    .map(({ orderId }) => orderId)
  return { orderIds, isIncomplete: ranges.some(({ more }) => more) }
}
