import type { ApiKey } from '#shared/api/api-keys'
import { Refusal } from '#shared/contract/refusals'
import type { Uses } from '../../terminal/uses'
import { type OrderIndexEntry, type Orders, readOrders } from '../orders'
import { maySee } from './own-orders'

const pageSize = 20
const changesAtOnce = 100

/**
 * A row's sort position: a number, then the id. A page starts after a position, even if the row at that position has
 * since changed or been removed.
 */
type OrderListPosition = readonly [rank: number, orderId: string]
const compare = ([rank, id]: OrderListPosition, [otherRank, otherId]: OrderListPosition) =>
  rank - otherRank || Number(id > otherId) - Number(id < otherId)
/** Sorts after every id. */
const lastId = '~'

/** @returns the capture groups of `form` @throws Refusal `BAD_REQUEST` */
export function readPosition(after: string, form: RegExp): string[] {
  const groups = form.exec(after)?.slice(1)
  if (groups) return groups
  throw new Refusal('BAD_REQUEST', {
    issues: [{ path: 'after', message: 'is not from an answer of this list' }],
  })
}

/** The first rows after a position. Only these rows are kept, to avoid sorting all the venue's orders for each page. */
function firstAfter(
  entries: OrderIndexEntry[],
  placeOf: (entry: OrderIndexEntry) => OrderListPosition,
  after: OrderListPosition,
  count: number,
) {
  const rows: { entry: OrderIndexEntry; place: OrderListPosition }[] = []
  const trim = () => rows.sort((a, b) => compare(a.place, b.place)).splice(count + 1)
  for (const entry of entries) {
    const place = placeOf(entry)
    if (compare(place, after) > 0 && rows.push({ entry, place }) > 8 * count) trim()
  }
  trim()
  return { page: rows.slice(0, count).map(row => row.entry), next: rows[count] && rows[count - 1]?.place }
}

/** The API's order lists. Their positions are valid at every till. */
export function createOrderLists(options: Uses<'connection' | 'replica'> & { orders: Orders }) {
  const { connection, replica } = options
  const { index } = options.orders
  const read = (page: OrderIndexEntry[]) =>
    readOrders(
      connection,
      page.map(({ orderId }) => orderId),
    )

  /** A postponement changes an order's tickets without writing the order. */
  const changedAt = ({ modRevision, eventIds }: OrderIndexEntry) =>
    eventIds.reduce((latest, eventId) => {
      const event = replica.state.inventories.get(eventId)?.event
      return event?.value.postponement ? Math.max(latest, event.modRevision) : latest
    }, modRevision)

  return {
    /** Sorted by the time the sale started, which never changes. */
    async newestFirst(fits: (entry: OrderIndexEntry) => boolean, after: string | undefined) {
      const [atMs = 'Infinity', orderId = ''] = after ? readPosition(after, /^at(-?\d+)\.(.+)$/) : []
      const { page, next } = firstAfter(
        (await index.read()).entries.filter(fits),
        entry => [-Date.parse(entry.startedAt), entry.orderId],
        [-Number(atMs), orderId],
        pageSize,
      )
      return {
        orders: (await read(page)).map(({ order }) => order),
        next: next && `at${-next[0]}.${next[1]}`,
      }
    },

    /** Sorted by last change, oldest first. If the position predates a restore, the list starts again from the beginning. */
    async changed(key: ApiKey, after: string | undefined) {
      const [givenRestoreEpoch, given, orderId = ''] = after
        ? readPosition(after, /^([\da-f]{12})\.(\d+)\.(.+)$/)
        : []
      const { era: restoreEpoch, revision, clusterRevision, entries } = await index.read()
      const isFromStart = givenRestoreEpoch !== restoreEpoch || Number(given) > clusterRevision
      const from: OrderListPosition = isFromStart ? [0, ''] : [Number(given), orderId]
      const { page, next } = firstAfter(
        entries.filter(entry => maySee(key, entry.shops) && changedAt(entry) <= revision),
        entry => [changedAt(entry), entry.orderId],
        from,
        changesAtOnce,
      )
      // The till that issued the position may be ahead of this one.
      const end = next ?? (from[0] > revision ? from : [revision, lastId])
      // An order that has just changed again is returned by the next call.
      const orders = (await read(page)).flatMap(({ order, kv }) => (kv.modRevision > revision ? [] : order))
      return { orders, position: [restoreEpoch, ...end].join('.'), hasMore: next !== undefined, isFromStart }
    },
  }
}
