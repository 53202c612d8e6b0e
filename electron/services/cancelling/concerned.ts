import { keyNameOf } from '#shared/api/api-keys'
import {
  type CancellationLoss,
  calledOffMinor,
  isDoubleSaleAt,
  lossesAt,
  unplaced,
} from '#shared/cancelling/called-off'
import type { Concerned, ConcernedParty, MoneyPart } from '#shared/cancelling/contract'
import { forOldDate } from '#shared/cancelling/postponed'
import { arrivalIn, type Passage, passagesThatCount } from '#shared/door/entry'
import type { Event } from '#shared/events/event'
import { depositedMinor } from '#shared/orders/deposits'
import { oldPapersOf, originOf } from '#shared/orders/elsewhere'
import type { Order, PaymentMethod, Refund } from '#shared/orders/order'
import { isSamePlace, isSomething, keptLines, withoutLines } from '#shared/orders/order-rules'
import { isRefundedBy, owedBy } from '#shared/orders/payment-methods'
import { referenceOf } from '#shared/orders/shop-money'
import { isThroughStripe, obstacleTo, replacesFailed } from '#shared/orders/stripe-refunds'
import { ticketIdOf } from '#shared/orders/ticket-id'
import { waysOwed } from '#shared/orders/way-back'
import { sum } from '#shared/orders/worth'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import { shopToPay } from '../../terminal/shops'
import {
  allOrders,
  asFirstPaid,
  type EventParty,
  manualTicketOrderIds,
  orderIdsOf,
  readOrders,
} from '../orders'
import { waitingListAt } from '../selling'
import { rungAt } from './calls'
import { isToldInTime, nightMs } from './notice'
import { type CancellationDependencies, readEvent } from './parts'

/** Search results expire after this time, because a recovery may have restored orders. */
const searchLastsMs = 10 * 60_000

/** When each order's email about the cancellation or new date is sent. `Infinity` if the email might never be sent. */
export type MailTimes = (event: Event, orders: readonly Order[]) => Promise<Map<string, number>>

/** The addresses that were entered for these orders themselves, such as for a payment link. */
export type OrderAddresses = (
  orderIds: readonly string[],
) => Promise<ReadonlyMap<string, { address?: string | undefined }>>

export function createConcerned(
  parts: CancellationDependencies,
  mailTimes: MailTimes,
  addressesOf: OrderAddresses,
): (asked: { eventId: string }) => Promise<Concerned> {
  const { connection, replica, orders, clock } = parts
  const searches = new Map<string, { of: string; atMs: number; orderIds: Promise<string[]> }>()

  /** An order that has lost its places has no claim pointing to it, so search all orders and cache the result. */
  function everAt({ eventId, cancellation, postponement }: Event): Promise<string[]> {
    const of = JSON.stringify([replica.epoch, cancellation, postponement])
    const known = searches.get(eventId)
    if (known?.of === of && clock.now() - known.atMs < searchLastsMs) return known.orderIds
    const orderIds = search(eventId)
    searches.set(eventId, { of, atMs: clock.now(), orderIds })
    orderIds.catch(() => searches.delete(eventId))
    return orderIds
  }

  async function search(eventId: string) {
    const orderIds: string[] = []
    for await (const { order } of allOrders(connection, { where: kv => kv.value.includes(`"${eventId}"`) }))
      orderIds.push(order.orderId)
    return orderIds
  }

  return async ({ eventId }) => {
    const event = await readEvent(parts, eventId)
    const seated = await orderIdsOf(connection, eventId)
    const earlier = event.cancellation || event.postponement ? await everAt(event) : []
    // A manual ticket may be entered after the search.
    const manualTickets = await manualTicketOrderIds(connection, eventId)
    const parties = await orders.partiesAt(eventId, new Set([...seated, ...earlier, ...manualTickets]))
    const rebookedIn = parties.flatMap(
      ({ order }) => order.rebooked?.map(rebooking => rebooking.orderId) ?? [],
    )
    const ended = (await readOrders(connection, rebookedIn)).filter(
      ({ order }) => keptLines(order).length === 0,
    )
    const endedIds = new Set(ended.map(({ order }) => order.orderId))
    // A double sale that has since been given a place at this performance is listed with that place.
    const listedIds = new Set(parties.map(({ order }) => order.orderId))
    const isSeatedHere = ({ order }: EventParty) =>
      order.blankOf === eventId &&
      order.lines.length === 0 &&
      order.rebooked?.some(rebooking => listedIds.has(rebooking.orderId))
    const entered = await addressesOf(parties.flatMap(({ order, email }) => (email ? [] : order.orderId)))
    const rows = await Promise.all(
      parties
        .filter(party => !isSeatedHere(party))
        .map(async party =>
          rowOf(
            {
              ...party,
              email: party.email ?? entered.get(party.order.orderId)?.address,
              order: await asFirstPaid(connection, party.order),
            },
            event,
            shopToPay(replica.state, party.order),
            endedIds,
          ),
        ),
    )
    const present = await orderIdsPresent(parts, event)
    const sendsMail = Boolean(settingOf(replica.state, 'mail'))
    const times = await mailTimes(event, sendsMail ? parties.map(({ order }) => order) : [])
    return {
      event,
      parties: rows
        .filter(row => row.tickets > 0)
        .map(row => ({
          ...withMail(row, times.get(row.orderId), event, clock.now()),
          knowsDate: row.knowsDate || present.has(row.orderId),
        })),
      waiting: await waitingAt(parts, eventId),
      sendsMail,
      rung: await rungAt(parts, event),
    }
  }
}

/** The orders whose customers were admitted on the night of the cancelled performance, and so were told at the venue. */
async function orderIdsPresent({ connection }: CancellationDependencies, event: Event): Promise<Set<string>> {
  const night = event.cancellation ? event.start : event.postponement && event.rescheduled?.from
  if (!night) return new Set()
  const isThatNight = ({ at }: Passage) => Math.abs(Date.parse(at) - Date.parse(night)) < nightMs
  const orderIds = (await allUnder(connection, keyspace.entry.prefix(event.eventId))).flatMap(
    ({ key, value }) => {
      const entry = keyspace.entry.decode(value)
      const hasCome = entry.ok && arrivalIn(passagesThatCount(entry.value.passages).filter(isThatNight))
      return (hasCome && keyspace.entry.parts(key)?.[2]) || []
    },
  )
  return new Set(orderIds)
}

function withMail(
  row: ConcernedParty,
  atMs: number | undefined,
  event: Event,
  nowMs: number,
): ConcernedParty {
  if (atMs === undefined) return row
  return { ...row, mail: isToldInTime(event, atMs, nowMs) ? 'in-time' : 'late' }
}

async function waitingAt(
  { replica, customers }: CancellationDependencies,
  eventId: string,
): Promise<Concerned['waiting']> {
  const entries = waitingListAt(replica.state, eventId).filter(entry => !entry.orderId)
  const people = await customers.named(entries.map(entry => entry.username))
  return entries.map(({ username, count, phone, turn }) => {
    const person = people.get(username)
    return {
      partyId: `wish-${turn}`,
      name: person?.name,
      phone: phone ?? person?.phone,
      email: person?.email,
      tickets: count,
    }
  })
}

/** @param endedIds the orders for other dates that no longer have any tickets */
function rowOf(
  party: EventParty,
  event: Event,
  shop: string | undefined,
  endedIds: ReadonlySet<string>,
): ConcernedParty {
  const { order, lines, name, phone, email } = party
  const losses = lossesAt(order, event)
  // A manual ticket without a place counts as one ticket.
  const isDoubleSale = isDoubleSaleAt(order, event.eventId)
  // A manual ticket entered after a cancellation never gets its seat, even though the customer had bought it.
  const isTypedLate = event.cancellation !== undefined && order.startedAt >= event.cancellation.at
  const keptTickets = isDoubleSale ? 1 : lines.length
  // If a refund is still due, the row omits tickets that were already settled.
  const open = losses.filter(loss => loss.refunds.some(refund => refund.status === 'due'))
  const counted = keptTickets === 0 && open.length > 0 ? open : losses
  const lost = (some: CancellationLoss[]) => sum(some.map(loss => Math.max(1, loss.lines.length)))
  const money = [
    ...waysOwed(order, isDoubleSale ? order.totalMinor : wouldGetMinor(party), { lines }).map(
      ({ owed, amountMinor }): MoneyPart => ({ method: owedBy(owed), amountMinor, state: 'taken' }),
    ),
    ...losses
      .flatMap(loss => loss.refunds)
      .map((refund): MoneyPart => {
        const { method, amountMinor, status } = refund
        if (status !== 'due') return { method, amountMinor, state: 'paid' }
        const payer = refund.stripe
          ? {
              throughStripe: obstacleTo(order, refund.stripe) ?? ('ready' as const),
              hasFailed: replacesFailed(order, refund),
            }
          : { ...paymentBy(order, method), ...(shop && method !== 'cash' && { shop }) }
        return { method: owedBy(refund), amountMinor, state: 'due', ...payer }
      }),
  ].filter(isSomething)
  const barcodes = oldPapersOf(order).flatMap(({ code, issue }) => (issue > 0 ? code : []))
  const oldCodes = [originOf(order).number ?? [], barcodes].flat()
  return {
    orderId: order.orderId,
    number: order.number,
    ...(oldCodes.length > 0 && { oldCodes }),
    name,
    ...(order.erasedAt && { isErased: true }),
    phone,
    email,
    tickets: keptTickets + lost(counted),
    keptTickets,
    seats: [...lines, ...counted.flatMap(loss => loss.lines)]
      .filter(line => isTypedLate || !unplaced(order).includes(line))
      .map(({ areaName, placeLabel }) => ({
        areaName,
        placeLabel,
      })),
    givenUpTickets: lost(counted.filter(loss => loss.isGivenUp)),
    state: isDoubleSale ? 'no-place' : stateOf(party, losses, money, endedIds),
    knowsDate:
      (hasChosen(losses.at(-1)) && (keptTickets === 0 || isPostponedOnce(party, event))) ||
      (event.postponement !== undefined && !event.cancellation && forOldDate(order, event).length === 0),
    money,
  }
}

/**
 * A refund does not mean that the customer has been informed if a bank, a shop or Stripe sent it, or if it went to the original
 * gift card.
 */
const wasPaidAtWindow = (refund: Refund): boolean =>
  refund.status !== 'due' &&
  isSomething(refund) &&
  ['cash', 'card'].includes(refund.method) &&
  !isThroughStripe(refund) &&
  !keyNameOf(refund.by)

/** Whether the customer returned the tickets, asked for a gift card or another date, or collected the refund. */
const hasChosen = (loss: CancellationLoss | undefined): boolean =>
  loss !== undefined &&
  (loss.isGivenUp ||
    loss.exchange !== undefined ||
    loss.refunds.some(refund => (refund.dueBy && refund.method === 'gift') || wasPaidAtWindow(refund)))

/** A customer who kept some tickets must be notified again after a second postponement or a cancellation. */
const isPostponedOnce = ({ lines }: EventParty, { cancellation, postponement }: Event): boolean =>
  !cancellation && lines.every(line => line.eventStart === postponement?.from)

/** The amount that a cancellation would refund now. */
function wouldGetMinor({ order, lines: places }: EventParty): number {
  const lines = keptLines(order).filter(line => places.some(place => isSamePlace(line, place)))
  if (lines.length === 0) return 0
  if (order.status === 'sold') return calledOffMinor(order, lines)
  const restMinor = lines.length === order.lines.length ? 0 : withoutLines(order, lines).totalMinor
  return Math.max(0, depositedMinor(order) - restMinor)
}

function paymentBy(order: Order, method: PaymentMethod) {
  const { payments, invoice } = order
  const made = payments.filter(
    payment => isRefundedBy(payment, method) && payment.status === 'captured' && !isThroughStripe(payment),
  )
  return {
    paidAt: made[0]?.at,
    reference: [...made.map(refund => referenceOf(order, refund)), invoice?.number]
      .filter(Boolean)
      .join(' / '),
    cardLastFour: made.flatMap(refund => refund.cardLastFour ?? []).join(' / '),
  }
}

function stateOf(
  { order, lines }: EventParty,
  losses: CancellationLoss[],
  money: MoneyPart[],
  endedIds: ReadonlySet<string>,
): ConcernedParty['state'] {
  if (money.some(refund => refund.state === 'due')) return 'due'
  if (lines.length > 0)
    return order.status === 'reserved' || order.status === 'paying' ? order.status : 'has-tickets'
  const others = losses.flatMap(loss => loss.rebookedIn ?? [])
  const exchanged = new Set(losses.flatMap(loss => loss.exchange?.from.map(ticketIdOf) ?? []))
  if (others.some(id => !endedIds.has(id)) || keptLines(order).some(line => exchanged.has(ticketIdOf(line))))
    return 'other-date'
  if (others.length + exchanged.size > 0) return 'other-date-ended'
  if (money.length === 0) return 'released'
  return money.every(refund => refund.method === 'gift') ? 'gift-card' : 'paid-back'
}
