import { hash } from 'node:crypto'
import { dayNumber, dayText } from '#shared/base/business-day'
import { arrivalIn, noOrder, type Passage, passagesThatCount } from '#shared/door/entry'
import { listedOrder } from '#shared/door/listed-order'
import { withoutGaps } from '#shared/orders/elsewhere'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order } from '#shared/orders/order'
import { getPrefix, maxOps, rangeAt } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { dayAt } from '../../terminal/venue-day'
import type { EventParty } from './of-event'

type DoorEntryDependencies = Uses<'connection' | 'replica' | 'clock'>

export type Entered = { eventId: string; ticketId: string; passages: Passage[] }

const { entry } = keyspace
const dayMs = 86_400_000
const performancesSearched = 30

const eventsOf = ({ replica: { state } }: DoorEntryDependencies, { lines }: Order) =>
  [...new Set(lines.map(({ eventId }) => eventId))].flatMap(
    eventId => state.inventories.get(eventId)?.event?.value ?? [],
  )

/** The daily door records for an order's admitted tickets. */
export function readEntries(reading: DoorEntryDependencies, order: Order): Promise<Entered[]> {
  const dayOf = (at: number) => dayNumber(dayAt(reading.replica.state, at))
  const prefixes = eventsOf(reading, order).flatMap(({ eventId, start, end = start }) => {
    // A door can be opened for tomorrow's performance.
    const [first, last] = [
      dayOf(Date.parse(start)),
      Math.min(dayOf(Date.parse(end)), dayOf(reading.clock.now()) + 1),
    ]
    return Array.from({ length: last - first + 1 }, (_, n) =>
      entry.prefix(eventId, dayText(first + n), order.orderId),
    )
  })
  return entriesUnder(reading, prefixes.slice(-maxOps))
}

/** The door records from the original dates of the order's postponed performances. */
export function readEarlierEntries(reading: DoorEntryDependencies, order: Order): Promise<Entered[]> {
  const prefixes = eventsOf(reading, order).flatMap(({ eventId, postponement }) => {
    if (!postponement) return []
    const soldFor = order.lines.flatMap(line => (line.eventId === eventId && line.eventStart) || [])
    return [postponement.from, ...soldFor].map(start =>
      entry.prefix(eventId, dayAt(reading.replica.state, Date.parse(start)), order.orderId),
    )
  })
  return entriesUnder(reading, [...new Set(prefixes)].slice(-maxOps))
}

/** The id under which a door records a ticket admitted to a different performance. It is the same for every scan. */
export const strayTicketId = (orderId: string, ticket: { eventId: string; ticketId: string }): string =>
  hash('sha1', `${orderId} ${ticket.eventId} ${ticket.ticketId}`)

/** Like `strayTicketId`, for a code that the door does not recognise. */
export const strayCodeId = (code: string): string => hash('sha1', withoutGaps(code.trim()).toLowerCase())

/** The door entries for people who were admitted to the latest performances without a ticket for those performances. */
function readStrayEntries(reading: DoorEntryDependencies): Promise<Entered[]> {
  const { state } = reading.replica
  const latestMs = reading.clock.now() + dayMs
  const prefixes = [...state.inventories.values()]
    .flatMap(({ event }) => (event && Date.parse(event.value.start) < latestMs ? event.value : []))
    .sort((one, other) => Date.parse(other.start) - Date.parse(one.start))
    .slice(0, performancesSearched)
    .map(({ eventId, start }) => entry.prefix(eventId, dayAt(state, Date.parse(start)), noOrder))
  return entriesUnder(reading, prefixes)
}

async function entriesUnder(
  { connection }: DoorEntryDependencies,
  prefixes: readonly string[],
): Promise<Entered[]> {
  if (prefixes.length === 0) return []
  const { results } = await connection.txn({
    compare: [],
    success: prefixes.map(prefix => getPrefix(prefix)),
  })
  return prefixes
    .flatMap((_, at) => rangeAt(results, at).kvs)
    .flatMap(({ key, value }) => {
      const [eventId = '', , , ticketId = ''] = entry.parts(key) ?? []
      const decoded = entry.decode(value)
      const passages = decoded.ok ? passagesThatCount(decoded.value.passages) : []
      return arrivalIn(passages) ? { eventId, ticketId, passages } : []
    })
}

/** How many members of a party have been admitted to its performance. */
export async function cameOf(reading: DoorEntryDependencies, { order, lines }: EventParty): Promise<number> {
  const entries = await readEntries(reading, { ...order, lines })
  return Math.min(lines.length, new Set(entries.map(entry => `${entry.eventId} ${entry.ticketId}`)).size)
}

/** The tickets used for entry, even to a different performance, including those refunded afterwards. */
export async function usedTickets(
  reading: DoorEntryDependencies,
  order: Order,
): Promise<NonNullable<OrderView['used']>> {
  const [entries, strays] = await Promise.all([readEntries(reading, order), readStrayEntries(reading)])
  if (entries.length + strays.length === 0) return []
  return listedOrder(order, undefined).tickets.flatMap(({ eventId, ticketId, placeLabel, gone }, n) => {
    const first =
      entries.find(entry => entry.eventId === eventId && entry.ticketId === ticketId) ??
      strays.find(stray => stray.ticketId === strayTicketId(order.orderId, { eventId, ticketId }))
    const at = arrivalIn(first?.passages ?? [])?.at
    // The list begins with the order's own lines.
    const line = order.lines[n]
    const place = line && { eventId, areaId: line.areaId, slot: line.slot }
    return at && gone !== 'replaced' ? { placeLabel, at, place } : []
  })
}
