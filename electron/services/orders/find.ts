import { readCollectCode } from '#shared/audience/collect-code'
import { answersTo, searchText, seeker } from '#shared/base/folded'
import { scannedTicket } from '#shared/codes/ticket-code'
import type { FindOrders, FoundOrders, OrderRow } from '#shared/orders/find-orders'
import { type NumberKind, numberText } from '#shared/orders/numbers'
import type { Order, Place } from '#shared/orders/order'
import type { OrderFilter } from '#shared/orders/order-filter'
import type { KeyValue } from '../../cluster/etcd/model'
import { claimKey, keyspace, type StoredOrder } from '../../data/keyspace'
import { lostSalesIn, withEventsNow } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { boughtBy, type Narrowing } from './bought-by'
import { createCancelledSeats } from './cancelled-seats'
import { ordersPassing } from './filtered'
import { createKeptNames } from './kept-names'
import { ordersWithOldCode } from './old-codes'
import type { OrderIndex, OrderIndexEntry } from './order-index'
import { mentions, type ParsedOrderQuery, readingsOf, terminalForm } from './readings'
import { orderRow } from './rows'
import { type SeatsFound, seatsNamed } from './seats'
import { type Made, ordersMadeBefore, recordThatGave, trailEnds } from './trail'

/** Looks up buyers. Provided by the `customers` service. */
export interface BuyerDirectory {
  find(text: string, limit: number): Promise<BuyerNames>
  named(usernames: Iterable<string>): Promise<Map<string, BuyerNames[number]>>
  /** A customer's username, and those of their merged duplicates. */
  usernamesOf(username: string): Promise<string[]>
}
type BuyerNames = NonNullable<OrderRow['buyer']>[]

interface FindOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock'> {
  buyers: BuyerDirectory
  index: OrderIndex
}

const pageSize = 20
const missingAtMost = 3
/** The maximum number of matching buyers to search, and of purchases per buyer. */
const buyersAtMost = 40
const purchasesAtMost = 500
/** The maximum number of reservations and invoices searched by name, regardless of age. */
const keptAtMost = 200

/** A possible match whose order has not been read yet. */
interface Candidate {
  orderKey: string
  matched: OrderRow['matched']
  /** The performance that matched the seat or the filter. The order's row lists it first. */
  eventId?: string | undefined
}

interface OrderCandidates {
  candidates: Candidate[]
  /** A limit was reached, so matching orders may be missing. */
  isIncomplete?: boolean
}

/**
 * Finds orders from typed or scanned text. The cluster needs no search index for this. A claim refers to its order, and
 * purchases are stored under their buyer. A number is found in the audit trail of the terminal that issued it (see
 * `recordThatGave`). The most recent orders are at the ends of the trails.
 */
export function createOrderSearch(options: FindOptions) {
  const { replica, clock, buyers, index } = options
  const keptNames = createKeptNames(options)
  const whoLost = createCancelledSeats(options)

  /** Reservations and invoices made under a name, without a customer record. Unpaid ones come first. */
  const byNameKept = async (text: string): Promise<Candidate[]> => {
    const { reservations } = replica.state
    const found = await keptNames.find(text, [...reservations.keys()].slice(-keptAtMost))
    const waits = (orderKey: string) => Number(reservations.has(orderKey))
    return found
      .sort((one, other) => waits(other) - waits(one))
      .map(orderKey => ({ orderKey, matched: 'buyer' }))
  }

  /** An order lost in a restore is re-entered with its old number in the note. */
  const byNumberOrNote = async (reading: ParsedOrderQuery & { by: 'number' }): Promise<Candidate[]> => {
    const numbered = await byNumber(options, reading)
    if (numbered.length > 0 || !reading.terminal) return numbered
    const noted = await keptNames.noted(note => mentions(note, reading))
    return noted.map(orderKey => ({ orderKey, matched: 'number' }))
  }

  const byName = async (
    { text, year }: ParsedOrderQuery & { by: 'buyer' },
    passing?: OrderIndexEntry[],
  ): Promise<OrderCandidates> => {
    const [named, kept] = await Promise.all([
      buyers.find(text, passing ? Infinity : buyersAtMost + 1),
      year ? [] : byNameKept(text),
    ])
    // The limit must not hide the customers whose orders pass the filter, so they come first.
    const owners = new Set(passing?.map(({ buyer }) => buyer))
    const customers = named.toSorted(
      (a, b) => Number(owners.has(b.username)) - Number(owners.has(a.username)),
    )
    const people = [...customers.slice(0, buyersAtMost), ...staffNamed(options, text)]
    const usernames = people.map(({ username }) => username)
    const bought = await byBuyer(options, usernames, { limit: purchasesAtMost, year })
    return {
      candidates: [...kept, ...lostWithName(options, text, people), ...bought.candidates],
      isIncomplete: bought.isIncomplete || customers.length > buyersAtMost,
    }
  }

  const byText = async (
    text: string,
    filter?: OrderFilter,
  ): Promise<OrderCandidates & Pick<SeatsFound, 'notSold'>> => {
    const passing = filter && (await ordersPassing(index, replica.state, filter))
    const keys = passing && new Set(passing.map(({ orderId }) => keyspace.order.key(orderId)))
    const filtered = (all: Candidate[]) =>
      all
        .filter(({ orderKey }) => keys?.has(orderKey) ?? true)
        .map(one => ({ eventId: filter?.eventId, ...one }))
    const scanned = scannedTicket(text)
    if (scanned)
      return {
        candidates: filtered([{ orderKey: keyspace.order.key(scanned.orderId), matched: 'code' }]),
        notSold: [],
      }
    const notSold: SeatsFound['notSold'] = []
    let isIncomplete = false
    const readings = readingsOf(text)
    const [first] = readings
    const numbered = first?.by === 'number' ? byNumberOrNote(first) : Promise.resolve([])
    // If the named till has issued this number, do not also search for it as a name or a seat.
    const isNumber = first?.by === 'number' && first.terminal && (await numbered).length > 0
    const found = await Promise.all([
      byOldCode(options, readCollectCode(text)?.number ?? text),
      ...(isNumber ? [first] : readings).map(async (reading): Promise<Candidate[]> => {
        switch (reading.by) {
          case 'id':
            return [{ orderKey: keyspace.order.key(reading.orderId), matched: 'code' }]
          case 'number':
            return numbered
          case 'seat': {
            if (filter?.eventId) await replica.open([filter.eventId])
            const seats = seatsNamed(replica.state, { ...reading, eventId: filter?.eventId }, clock.now())
            notSold.push(...seats.notSold.slice(0, 3))
            const lost = (await whoLost(seats.cancelled)).map(
              (orderId): Candidate => ({ orderKey: keyspace.order.key(orderId), matched: 'seat' }),
            )
            return [...(await byPlaces(options, seats.sold)), ...lost]
          }
          case 'buyer': {
            const named = await byName(reading, passing)
            isIncomplete ||= named.isIncomplete === true
            return named.candidates
          }
        }
      }),
    ])
    // `R12` matches a receipt at every till, and those matches must not push seat R12 down the list.
    const isPaper = ({ matched }: Candidate) => Number(matched === 'receipt' || matched === 'invoice')
    return {
      candidates: filtered(found.flat()).sort((a, b) => isPaper(a) - isPaper(b)),
      notSold,
      isIncomplete,
    }
  }

  async function find({ of, after }: FindOrders): Promise<FoundOrders> {
    switch (of.by) {
      case 'recent':
        return recent(options, of.at, after)
      case 'buyer': {
        const { candidates } = await byBuyer(options, [of.username])
        return { ...(await pageOf(options, candidates, after)), notSold: [] }
      }
      case 'event':
        return { ...(await pageOf(options, await byEvent(options, of.eventId), after)), notSold: [] }
      case 'filter': {
        const { eventId } = of.filter
        const candidates = (await ordersPassing(index, replica.state, of.filter)).map(
          ({ orderId }): Candidate => ({ orderKey: keyspace.order.key(orderId), matched: 'recent', eventId }),
        )
        return { ...(await pageOf(options, candidates, after)), notSold: [], total: candidates.length }
      }
      case 'text': {
        const { candidates, notSold, isIncomplete } = await byText(of.text, of.filter)
        const missing = missingAmong(options, candidates)
        return {
          ...(await pageOf(options, candidates, after)),
          notSold,
          ...(missing.length > 0 && { missing }),
          ...(isIncomplete && { isIncomplete }),
        }
      }
    }
  }

  return {
    find,
    /** Ignore failures here; the search that needs the names will handle them. */
    loadNames: () => void Promise.allSettled([buyers.find('', 0), keptNames.noted(() => false)]),
  }
}

/** Merges the terminals' audit trails, newest record first. */
async function recent(
  options: FindOptions,
  at: 'this-terminal' | 'all',
  after: string | undefined,
): Promise<FoundOrders> {
  const { connection, terminalId } = options
  const ends = after === undefined ? await trailEnds(connection) : positionsIn(after)
  const heads = await Promise.all(
    [...ends]
      .filter(([id]) => at === 'all' || id === terminalId)
      .map(async ([id, last]) => {
        const made = ordersMadeBefore(connection, id, after === undefined ? last + 1 : last, at !== 'all')
        return { id, made, next: (await made.next()).value as Made | undefined }
      }),
  )
  const taken: Candidate[] = []
  for (let latest = latestOf(heads); latest && taken.length < pageSize; latest = latestOf(heads)) {
    taken.push({ orderKey: latest.next.orderKey, matched: 'recent' })
    latest.next = ((await latest.made.next()).value as Made | undefined) ?? { ...latest.next, n: 0 }
  }
  const left = heads.flatMap(({ id, next }) => (next && next.n > 0 ? [`${id}=${next.n + 1}`] : []))
  return {
    rows: await rowsOf(options, taken),
    notSold: [],
    ...(left.length > 0 && { next: left.join(' ') }),
  }
}

async function pageOf(options: FindOptions, candidates: readonly Candidate[], after: string | undefined) {
  const distinct = [...new Map(candidates.toReversed().map(one => [one.orderKey, one])).values()].toReversed()
  const keys = distinct.map(({ orderKey }) => orderKey)
  // The cursor names the rows before and after it, because rows may have been added or removed since the last page.
  const [offset, last = '', first = ''] = after?.split(' ') ?? []
  const from = keys.indexOf(last) + 1 || (keys.includes(first) ? keys.indexOf(first) : Number(offset) || 0)
  const to = from + pageSize
  const rows = await rowsOf(options, distinct.slice(from, to))
  const next = to < keys.length && [to, keys[to - 1], keys[to]].join(' ')
  return { rows, ...(next && { next }) }
}

/** Reads a page of candidates, omitting those whose order was never created. */
async function rowsOf(
  { connection, replica, buyers }: FindOptions,
  candidates: readonly Candidate[],
): Promise<OrderRow[]> {
  const kvs = await Promise.all(candidates.map(({ orderKey }) => connection.get(orderKey)))
  const read = candidates.flatMap((candidate, n): (Candidate & { order: Order })[] => {
    const kv = kvs[n]
    const decoded = kv && keyspace.order.decode(kv.value)
    if (!decoded?.ok || decoded.value.status === 'abandoned') return []
    return [{ ...candidate, order: withEventsNow(replica.state, decoded.value) }]
  })
  const names = await buyers.named(read.flatMap(({ order }) => order.buyer ?? []))
  return read.map(({ order, matched, eventId }) =>
    orderRow(order, matched, order.buyer === undefined ? undefined : names.get(order.buyer), eventId),
  )
}

async function byBuyer(
  options: FindOptions,
  people: readonly string[],
  only?: Narrowing,
): Promise<OrderCandidates> {
  const usernames = (await Promise.all(people.map(options.buyers.usernamesOf))).flat()
  const { orderIds, isIncomplete } = await boughtBy(options, usernames, only)
  const candidates = orderIds.map((id): Candidate => ({ orderKey: keyspace.order.key(id), matched: 'buyer' }))
  return { candidates, isIncomplete }
}

/** Staff buy tickets too, but are not listed as customers. */
function staffNamed({ replica }: FindOptions, text: string): BuyerNames {
  const fits = seeker(text)
  return [...replica.state.staff.values()]
    .filter(({ name, email = '' }) => fits(searchText(name, { handles: [email] })))
    .slice(0, buyersAtMost)
}

async function byOldCode({ connection }: FindOptions, text: string): Promise<Candidate[]> {
  const orderIds = await ordersWithOldCode(connection, text)
  return orderIds.map(orderId => ({ orderKey: keyspace.order.key(orderId), matched: 'code' }))
}

async function byPlaces({ connection }: FindOptions, places: readonly Place[]): Promise<Candidate[]> {
  const claims = await Promise.all(places.map(place => connection.get(claimKey(place))))
  return places.flatMap(({ eventId }, n) => ownersOf([claims[n]], eventId))
}

async function byEvent({ connection }: FindOptions, eventId: string): Promise<Candidate[]> {
  const owners: Candidate[] = []
  for await (const { kvs } of connection.pages(keyspace.claim.prefix(eventId)))
    owners.push(...ownersOf(kvs, eventId))
  return owners
}

function ownersOf(claims: readonly (KeyValue | undefined)[], eventId: string): Candidate[] {
  return claims.flatMap(kv => {
    const claim = kv && keyspace.claim.decode(kv.value)
    return claim?.ok && (claim.value.state === 'sale' || claim.value.state === 'reservation')
      ? [{ orderKey: keyspace.order.key(claim.value.orderId), matched: 'seat', eventId }]
      : []
  })
}

async function byNumber(
  options: FindOptions,
  { kind, terminal, n }: ParsedOrderQuery & { by: 'number' },
): Promise<Candidate[]> {
  const { connection, terminalId } = options
  const ends = await trailEnds(connection)
  const asked = terminalForm(terminal ?? terminalId)
  const isAsked = ([id]: [string, number]) => terminalForm(id) === asked
  const others = terminal === undefined ? [...ends].filter(end => !isAsked(end)) : []
  const givers = [...[...ends].filter(isAsked), ...others]
  const found = await Promise.all(
    givers.map(async ([id, last]): Promise<Candidate[]> => {
      const record = await recordThatGave(connection, id, kind, n, last)
      const kv = record && (await connection.get(record.subject))
      const order = kv && keyspace.order.decode(kv.value)
      // If the record that issued the number is unreadable, this may be the next record's order.
      if (!kv || !order?.ok || !hasNumber(order.value, numberText(id, kind, n))) return []
      return [{ orderKey: kv.key, matched: kind === 'order' ? 'number' : kind }]
    }),
  )
  return [...found.flat(), ...lostWithNumber(options, kind, asked, n)]
}

/** Numbers lost in a restore are not in any audit trail, even after their order has been recovered. */
function lostWithNumber(
  { replica: { state } }: FindOptions,
  kind: NumberKind,
  till: string,
  n: number,
): Candidate[] {
  return [...state.lostSales.values()].flatMap(({ order, terminalId }) =>
    order &&
    [terminalId, ...state.terminals.keys()].some(
      id => terminalForm(id) === till && hasNumber(order, numberText(id, kind, n)),
    )
      ? [{ orderKey: keyspace.order.key(order.orderId), matched: kind === 'order' ? 'number' : kind }]
      : [],
  )
}

const lostWithName = ({ replica }: FindOptions, text: string, people: BuyerNames): Candidate[] =>
  lostSalesIn(replica.state)
    .filter(
      ({ buyer, customerName }) =>
        people.some(({ username }) => username === buyer) || (customerName && answersTo(text, customerName)),
    )
    .map(({ orderId }) => ({ orderKey: keyspace.order.key(orderId), matched: 'buyer' }))

const missingAmong = ({ replica }: FindOptions, candidates: readonly Candidate[]) =>
  lostSalesIn(replica.state)
    .flatMap(({ orderId, number, action, settled }) => {
      const found =
        !action &&
        !settled?.broughtBack &&
        candidates.find(({ orderKey }) => orderKey === keyspace.order.key(orderId))
      return found ? { orderId, number, matched: found.matched } : []
    })
    .slice(0, missingAtMost)

/** Whether this is the number of the order, one of its receipts or its invoice. */
function hasNumber(order: StoredOrder, text: string): boolean {
  if (order.status === 'abandoned') return false
  const { number, invoice, payments, refunds } = order
  return [number, invoice?.number, ...[...payments, ...refunds].map(({ receipt }) => receipt)].includes(text)
}

/** Parses the cursor sent back by the UI into a read position for each terminal's trail. */
function positionsIn(after: string): Map<string, number> {
  return new Map(
    after.split(' ').flatMap((part): [string, number][] => {
      const [id = '', n = ''] = part.split('=')
      return /^\d{1,12}$/.test(n) ? [[id, Number(n)]] : []
    }),
  )
}

type Head = { id: string; made: AsyncGenerator<Made, void>; next: Made | undefined }

function latestOf(heads: readonly Head[]): (Head & { next: Made }) | undefined {
  let latest: (Head & { next: Made }) | undefined
  for (const head of heads)
    if (head.next && head.next.n > 0 && (!latest || head.next.at > latest.next.at))
      latest = head as Head & { next: Made }
  return latest
}
