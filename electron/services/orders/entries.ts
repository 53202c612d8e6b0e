import { hash } from 'node:crypto'
import { dayNumber, dayText } from '#shared/base/business-day'
import { arrivalIn, noOrder, type Passage, passagesThatCount } from '#shared/door/entry'
import { withoutGaps } from '#shared/orders/elsewhere'
import { withTicketIds } from '#shared/orders/entries/index'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { doorIdOf } from '#shared/orders/ticket-id'
import type { Compare } from '../../cluster/etcd/model'
import { flattened, getPrefix, packed, rangeAt } from '../../cluster/etcd/txn'
import { claimKey, keyspace, prefixEnd } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { dayAt } from '../../terminal/venue-day'
import type { EventParty } from './of-event'

type DoorEntryDependencies = Uses<'connection' | 'replica' | 'clock'>

export type Entered = { eventId: string; ticketId: string; passages: Passage[] }

const { entry } = keyspace
const dayMs = 86_400_000
const performancesSearched = 30
/** A transaction with more than 64 comparisons has less room for an order's claims. */
const rangesCompared = 40

const eventsOf = ({ replica: { state } }: DoorEntryDependencies, { lines }: Order) =>
  [...new Set(lines.map(({ eventId }) => eventId))].flatMap(
    eventId => state.inventories.get(eventId)?.event?.value ?? [],
  )

/** The prefixes of an order's daily door records, up to tomorrow. A turnstile can also admit to a later performance. */
function prefixesOf(reading: DoorEntryDependencies, order: Order): string[] {
  const dayOf = (at: number) => dayNumber(dayAt(reading.replica.state, at))
  return eventsOf(reading, order).flatMap(({ eventId, start, end = start }) => {
    const first = dayOf(Date.parse(start))
    const last = Math.max(first, Math.min(dayOf(Date.parse(end)), dayOf(reading.clock.now()) + 1))
    return Array.from({ length: last - first + 1 }, (_, n) =>
      entry.prefix(eventId, dayText(first + n), order.orderId),
    )
  })
}

/** The daily door records for an order's admitted tickets. */
export const readEntries = async (reading: DoorEntryDependencies, order: Order): Promise<Entered[]> =>
  (await entriesUnder(reading, prefixesOf(reading, order))).entries

/** The door records from the original dates of the order's postponed performances. */
export async function readEarlierEntries(reading: DoorEntryDependencies, order: Order): Promise<Entered[]> {
  const prefixes = eventsOf(reading, order).flatMap(({ eventId, postponement }) => {
    if (!postponement) return []
    const soldFor = order.lines.flatMap(line => (line.eventId === eventId && line.eventStart) || [])
    return [postponement.from, ...soldFor].map(start =>
      entry.prefix(eventId, dayAt(reading.replica.state, Date.parse(start)), order.orderId),
    )
  })
  return (await entriesUnder(reading, [...new Set(prefixes)])).entries
}

/** The id under which a door records a ticket admitted to a different performance. It is the same for every scan. */
export const strayTicketId = (orderId: string, ticket: { eventId: string; ticketId: string }): string =>
  hash('sha1', `${orderId} ${ticket.eventId} ${ticket.ticketId}`)

/** Like `strayTicketId`, for a code that the door does not recognise. */
export const strayCodeId = (code: string): string => hash('sha1', withoutGaps(code.trim()).toLowerCase())

/** The prefixes for people who were admitted to the latest performances without a ticket for those performances. */
function strayPrefixes(reading: DoorEntryDependencies): string[] {
  const { state } = reading.replica
  const latestMs = reading.clock.now() + dayMs
  return [...state.inventories.values()]
    .flatMap(({ event }) => (event && Date.parse(event.value.start) < latestMs ? event.value : []))
    .sort((one, other) => Date.parse(other.start) - Date.parse(one.start))
    .slice(0, performancesSearched)
    .map(({ eventId, start }) => entry.prefix(eventId, dayAt(state, Date.parse(start)), noOrder))
}

async function entriesUnder({ connection }: DoorEntryDependencies, prefixes: readonly string[]) {
  if (prefixes.length === 0) return { entries: [], revision: 0 }
  const { results, revision } = await connection.txn(
    packed({ compare: [], success: prefixes.map(prefix => getPrefix(prefix)) }),
  )
  const entries = flattened(results)
    .flatMap((_, at, all) => rangeAt(all, at).kvs)
    .flatMap(({ key, value }): Entered | [] => {
      const [eventId = '', , , ticketId = ''] = entry.parts(key) ?? []
      const decoded = entry.decode(value)
      const passages = decoded.ok ? passagesThatCount(decoded.value.passages) : []
      return arrivalIn(passages) ? { eventId, ticketId, passages } : []
    })
  return { entries, revision }
}

/** How many members of a party have been admitted to its performance. */
export async function cameOf(reading: DoorEntryDependencies, { order, lines }: EventParty): Promise<number> {
  const entries = await readEntries(reading, { ...order, lines })
  return Math.min(lines.length, new Set(entries.map(entry => `${entry.eventId} ${entry.ticketId}`)).size)
}

/** Reads when these tickets of an order were first used for entry, even to a different performance. */
async function readArrivals(reading: DoorEntryDependencies, order: Order, lines: TicketLine[]) {
  const prefixes = [...prefixesOf(reading, { ...order, lines }), ...strayPrefixes(reading)]
  const { entries, revision } = await entriesUnder(reading, prefixes)
  const arrivals = new Map(
    entries
      .toReversed()
      .flatMap(({ eventId, ticketId, passages }) =>
        [`${eventId} ${ticketId}`, ticketId].map(key => [key, arrivalIn(passages)?.at]),
      ),
  )
  const arrivalOf = (line: TicketLine) =>
    arrivals.get(ticketAtDoor(line)) ??
    arrivals.get(strayTicketId(order.orderId, { eventId: line.eventId, ticketId: doorIdOf(line) }))
  return { arrivalOf, prefixes, revision }
}

const ticketAtDoor = (line: TicketLine) => `${line.eventId} ${doorIdOf(line)}`

/** The tickets used for entry, including those refunded or exchanged afterwards. */
export async function usedTickets(
  reading: DoorEntryDependencies,
  stored: Order,
): Promise<NonNullable<OrderView['used']>> {
  const order = withTicketIds(stored)
  const kept = new Set(keptLines(order))
  const exchanged = (order.exchanges ?? []).flatMap(({ from }) => from)
  // A ticket that changed seats is named by its latest seat.
  const lines = [...new Map([...exchanged, ...order.lines].map(line => [ticketAtDoor(line), line])).values()]
  const { arrivalOf } = await readArrivals(reading, order, lines)
  return lines.flatMap(line => {
    const { eventId, areaId, slot, placeLabel } = line
    const at = arrivalOf(line)
    return at ? { placeLabel, at, place: kept.has(line) ? { eventId, areaId, slot } : undefined } : []
  })
}

/**
 * The arrivals of the tickets that lose their places between `before` and `after`, and comparisons that fail once a door
 * has recorded another. Only the days nearest to today are compared, since no connected door writes to the others.
 */
export async function admittedBetween(
  reading: DoorEntryDependencies,
  before: Order,
  after: Order,
): Promise<{ arrivals: string[]; compare: Compare[] }> {
  const staying = new Set(keptLines(after).map(claimKey))
  const taken = keptLines(withTicketIds(before)).filter(line => !staying.has(claimKey(line)))
  if (taken.length === 0) return { arrivals: [], compare: [] }
  const { arrivalOf, prefixes, revision } = await readArrivals(reading, before, taken)
  const today = dayNumber(dayAt(reading.replica.state, reading.clock.now()))
  const daysAway = (prefix: string) => Math.abs(dayNumber(entry.parts(prefix)?.[1] ?? '') - today)
  return {
    arrivals: taken.flatMap(line => arrivalOf(line) ?? []),
    compare: prefixes
      .sort((one, other) => daysAway(one) - daysAway(other))
      .slice(0, rangesCompared)
      .map(key => ({ key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: revision + 1 })),
  }
}
