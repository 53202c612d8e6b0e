import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { stateOf } from '#shared/orders/order-states'
import { placesAtMost } from '#shared/waiting/entry'
import type { WaitingReason } from '#shared/waiting/refusals'
import { usualOfferMinutes } from '#shared/waiting/times'
import { keyspace, type WaitingListEntry } from '../../data/keyspace'
import { keptOf, type ReplicaState, settingOf } from '../../data/replica'
import type { TerminalParts } from '../../terminal/uses'
import type { Customers } from '../customers'
import { readOrders } from '../orders'
import type { Approved, SellingService } from '../selling'
import type { SettingsService } from '../settings'

export interface WaitingListDependencies extends TerminalParts {
  selling: SellingService
  customers: Customers
  settings: SettingsService
}

export const offerMinutesOf = (state: ReplicaState): number =>
  settingOf(state, 'waiting')?.offerMinutes ?? usualOfferMinutes

/** The ids of the events with an active list. A cancelled event keeps its list only so that those waiting can be notified. */
export const listedEvents = (state: ReplicaState): string[] =>
  [...new Set([...keptOf(state, keyspace.wish).values()].map(({ eventId }) => eventId))].filter(
    eventId => state.inventories.get(eventId)?.event?.value.status !== 'cancelled',
  )

export const offerOf = async (
  { connection }: WaitingListDependencies,
  entry: WaitingListEntry | undefined,
) => (entry?.orderId ? (await readOrders(connection, [entry.orderId]))[0]?.order : undefined)

/** How many places a customer wants. A change to the offer's reservation overrides the original request. */
export const countOf = ({ eventId, count }: WaitingListEntry, offer: Order | undefined): number =>
  Math.min(offer?.lines.filter(line => line.eventId === eventId).length || count, placesAtMost)

/** Whether the order that satisfied an entry has since been released or refunded, leaving the customer without a place. */
export const isLapsed = ({ eventId }: WaitingListEntry, order: Order): boolean =>
  order.status === 'released' || !keptLines(order).some(line => line.eventId === eventId)

export async function hasOpenOffer(
  parts: WaitingListDependencies,
  entry: WaitingListEntry,
): Promise<boolean> {
  const order = await offerOf(parts, entry)
  return order !== undefined && stateOf(order).owes && !isLapsed(entry, order)
}

export const endOffer = (
  { selling }: WaitingListDependencies,
  by: Pick<Approved, 'username' | 'name'>,
  { orderId }: Order,
) =>
  selling.releaseReservation(
    { ...by, approvedBy: undefined },
    { orderId, operationId: `offer-ended.${orderId}`, why: 'let-go' },
  )

/** Clears the fields that were set by an entry's last offer. */
export const waitingAgain = {
  orderId: undefined,
  needed: undefined,
  call: undefined,
  offeredUntil: undefined,
}

export const refused = (reason: WaitingReason) => new Refusal('WAITING_REFUSED', { reason })
