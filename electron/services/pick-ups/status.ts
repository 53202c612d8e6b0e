import { createHash } from 'node:crypto'
import { goodsRows, goodsToHandOut } from '#shared/codes/goods'
import { isAction } from '#shared/contract/actions'
import { depositedMinor, restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import type { Collection } from '#shared/pick-ups/pick-up'
import { shopSeller } from '#shared/shop/seller'
import { allUnder } from '../../cluster/etcd/all-under'
import { readKeys } from '../../cluster/etcd/read-keys'
import { type CollectionEnvelope, claimKey, keyspace } from '../../data/keyspace'
import { withEventsNow } from '../../data/replica'
import type { Terminal } from '../../terminal/capability'
import { isPaidUnattended } from '../../terminal/hosted'
import { wasHandedOut } from '../audience'
import { wouldStayHeld } from '../house-seats'
import {
  cameOf,
  type Entered,
  type EventParty,
  type Orders,
  readEarlierEntries,
  readEntries,
} from '../orders'
import type { PrintService } from '../paper'
import { isHere, waitingListAt } from '../selling'

export type CollectionServices = { orders: Orders; paper: PrintService }
export type CollectionDependencies = Terminal & CollectionServices

/** Changes whenever an envelope's tickets must be reprinted. */
export function ticketsHash({ replica }: CollectionDependencies, order: Order): string {
  const said = keptLines(withEventsNow(replica.state, order)).map(line => [
    claimKey(line),
    line.issue,
    line.placeLabel,
    line.eventStart,
  ])
  return createHash('sha256').update(JSON.stringify(said)).digest('hex').slice(0, 16)
}

/** Pairs each party with its row in the list. */
export async function statusesOf(
  parts: CollectionDependencies,
  parties: readonly EventParty[],
): Promise<(EventParty & { row: Collection })[]> {
  const keyOf = ({ order }: EventParty) => keyspace.envelope.key(order.orderId)
  const stored = await readKeys(parts.connection, parties.map(keyOf))
  const standings = []
  for (const party of parties) {
    const decoded = keyspace.envelope.decode(stored.get(keyOf(party))?.value ?? '{}')
    const envelope = decoded.ok ? decoded.value : undefined
    const state = await stateOf(parts, party.order, envelope)
    const came = state === 'delivered' ? 0 : await cameOf(parts, party)
    standings.push({ ...party, row: { ...rowOf(parts, party, envelope, state), ...(came > 0 && { came }) } })
  }
  return standings
}

/** The state is derived from the current order, so refunds, exchanges and moves never need to update the envelope. */
export async function stateOf(
  parts: CollectionDependencies,
  order: Order,
  envelope: CollectionEnvelope | undefined,
): Promise<Collection['state']> {
  if (!hasValidTickets(order))
    return order.status === 'reserved' && !order.invoice && depositedMinor(order) === 0
      ? 'reserved'
      : 'unpaid'
  if (envelope?.collected) return 'collected'
  if (!(await wasLeft(parts, order, envelope))) return 'delivered'
  if (await hasCome(parts, order)) return 'in'
  if (wasReprinted(order, envelope?.leftAt) || wasScanned(await readEarlierEntries(parts, order)))
    return 'collected'
  if (!envelope?.printed) return 'unprinted'
  return envelope.printed === ticketsHash(parts, order) ? 'printed' : 'outdated'
}

async function wasLeft(
  parts: CollectionDependencies,
  order: Order,
  envelope: CollectionEnvelope | undefined,
): Promise<boolean> {
  if (envelope?.printed !== undefined || envelope?.leftAt || order.isForCollection) return true
  return (
    isPaidUnattended(parts.replica.state, order) &&
    !(await wasHandedOut(parts, order)) &&
    !(await wasMailed(parts, order))
  )
}

const wasScanned = (entries: readonly Entered[]): boolean =>
  entries.some(({ passages }) => passages.some(({ how }) => how === 'scan' || how === 'program'))

/** Whether a party no longer needs its tickets, because a door has scanned one of them or admitted everyone by name. */
async function hasCome(parts: CollectionDependencies, order: Order): Promise<boolean> {
  const entries = await readEntries(parts, order)
  return wasScanned(entries) || (entries.length > 0 && entries.length >= keptLines(order).length)
}

/**
 * Reprinting all of an order's tickets implies that the customer is at the counter. The exception is a move, after which
 * every customer's tickets are reprinted.
 */
const wasReprinted = (order: Order, since = ''): boolean =>
  !order.moves &&
  keptLines(order).every(line => line.issue) &&
  (order.steps ?? []).some(({ action, at }) => isAction(action, 'reprint') && at > since)

/** An email sent before the payment contained only the reservation. */
async function wasMailed(
  { connection }: CollectionDependencies,
  { orderId, settledAt = '' }: Order,
): Promise<boolean> {
  return (await allUnder(connection, keyspace.mail.prefix(orderId))).some(kv => {
    const mail = keyspace.mail.decode(kv.value)
    return (
      mail.ok &&
      mail.value.kind === 'order' &&
      mail.value.state === 'sent' &&
      mail.value.changedAt >= settledAt
    )
  })
}

function rowOf(
  { replica, clock }: CollectionDependencies,
  { order, lines, name, nameParts, phone }: EventParty,
  envelope: CollectionEnvelope | undefined,
  state: Collection['state'],
): Collection {
  const { orderId, number, note, guestOf, currency, reservedUntil } = order
  const entries = state === 'reserved' && lines[0] ? waitingListAt(replica.state, lines[0].eventId) : []
  const entry = entries.find(entry => entry.orderId === orderId)
  const event = replica.state.inventories.get(entry?.eventId ?? '')?.event?.value
  const told = (deed: CollectionEnvelope['called']) =>
    deed && { at: deed.at, byName: replica.state.staff.get(deed.by)?.name ?? deed.by }
  return {
    orderId,
    number,
    name,
    nameParts,
    phone,
    note,
    guestOf,
    currency,
    reservedUntil,
    state,
    places: lines.map(({ areaName, placeLabel, seatKind }) => ({ areaName, placeLabel, seatKind })),
    otherTickets: keptLines(order).length - lines.length,
    goods: goodsRows(goodsToHandOut(order)).map(({ line, count }) => ({ name: line.name, count })),
    dueMinor: restMinor(order),
    ...(state === 'reserved' &&
      lines.some(line => wouldStayHeld(replica.state, line, clock.now())) && { isOfHold: true }),
    called: told(envelope?.called),
    wish: entry && { eventId: entry.eventId, username: entry.username },
    answer: entry?.call,
    ...(entry && event && isHere(entry, event) && { isHere: true }),
    collected: told(envelope?.collected),
  }
}

/** Anonymous counter sales are never listed, nor are sales that are still being paid for at the counter or online. */
export const mayBeListed = ({ order, lines, name }: EventParty): boolean =>
  lines.length > 0 &&
  (name !== undefined ||
    (order.status === 'reserved' && (order.seller !== shopSeller || order.operations.length > 0)) ||
    order.isForCollection === true)
