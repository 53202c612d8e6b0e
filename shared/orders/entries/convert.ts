import { movesOf } from '../../moves/moved-tickets'
import type { Exchange, Order, Place, TicketLine } from '../order'
import { isSamePlace, returnedLines } from '../order-rules'
import { countsAsRevenue } from '../order-states'
import { placeId, ticketIdOf, withTicketId } from '../ticket-id'
import { sum } from '../worth'
import { OrderBook } from './book'

/*
 * Reconstructs the ticket ids and entries of an order that was stored without them, before format version 6.
 * This file is frozen, because any change to its results would change past reports and the ids that the doors recorded.
 */

/** The order with its entries, and with the ticket ids that they refer to. */
export function withEntries(stored: Order): Order {
  if (stored.entries) return stored
  const { order, first, taken } = reconstructed(stored)
  const { payments, refunds, exchanges = [], steps = [], goods = [] } = order
  const book = new OrderBook(order)
  const stepAt = (at: string, ...actions: string[]) =>
    steps.find(step => step.at === at && actions.includes(step.action))?.operationId
  const receive = (step: string | undefined) => {
    for (const payment of payments) {
      const paidIn = exchanges.find(({ operationId }) => payment.paymentId.startsWith(`${operationId}.`))
      const { at } = payment
      if (paidIn?.operationId === step)
        book.receive({ step: step ?? steps.find(taking => taking.at === at)?.operationId, at }, payment)
    }
  }
  const returned = returnedLines(order)
  const replay = (step: string) => {
    const own = refunds.filter(({ operationId }) => operationId === step)
    const n = exchanges.findIndex(({ operationId }) => operationId === step)
    const exchange = exchanges[n]
    const at =
      exchange?.at ?? own[0]?.dueSince ?? own[0]?.at ?? steps.find(done => done.operationId === step)?.at
    if (!at) return
    if (exchange) {
      receive(step)
      book.exchange({ step, at }, exchange, taken[n] ?? [])
    } else book.takeBack({ step, at }, returned(step))
    for (const { refundId, dueSince, at } of own)
      if (dueSince) book.payOut({ step: stepAt(at, 'paid-back', 'void') ?? step, at }, refundId)
  }
  const inTurn = (ids: (string | undefined)[]) =>
    [...new Set(ids)]
      .filter(id => id !== undefined)
      .sort((one, other) => order.operations.indexOf(one) - order.operations.indexOf(other))

  receive(undefined)
  for (const step of inTurn(refunds.map(refund => (refund.isDeposit ? refund.operationId : undefined))))
    replay(step)
  if (countsAsRevenue(order)) {
    const at = order.settledAt ?? order.startedAt
    const totalMinor = order.totalMinor - sum(exchanges.map(({ differenceMinor }) => differenceMinor))
    book.sell(
      { step: stepAt(at, 'sale'), at },
      first,
      totalMinor,
      order.exchanges ? undefined : order.discounts,
    )
    const later = [...exchanges, ...refunds.filter(({ isDeposit }) => !isDeposit)].map(
      done => done.operationId,
    )
    for (const step of inTurn([...later, ...goods.map(({ returnedIn }) => returnedIn)])) replay(step)
  }
  for (const { paymentId, at } of payments.filter(({ status }) => status === 'refunded')) {
    const paying = steps.find(step => step.action === 'paid-back' && step.at >= at)
    book.payOut({ step: paying?.operationId, at: paying?.at ?? at }, paymentId)
  }
  return { ...order, entries: book.entries }
}

/** The order with an id on each ticket that is no longer in its first place. */
export const withTicketIds = (order: Order): Order => (order.entries ? order : reconstructed(order).order)

/** Undoes the exchanges in reverse, to find the tickets that were sold at first and those that each exchange added. */
function reconstructed(order: Order): { order: Order; first: TicketLine[]; taken: TicketLine[][] } {
  const { exchanges = [] } = order
  const used = new Set(order.lines.flatMap(line => (line.ticketId ? ticketIdOf(line) : [])))
  // A ticket may be in the place where another ticket of the order started out, in which case that id is taken.
  const unused = (line: TicketLine, earlier: readonly Exchange[]) => {
    const { eventId, areaId, slot } = line
    let ticketId = ticketIdOf({ eventId, areaId, slot, ticketId: firstPlace(order, line, earlier) })
    while (used.has(ticketId)) ticketId += '_'
    used.add(ticketId)
    return withTicketId(line, ticketId)
  }
  // A later exchange may have put another ticket in the place of a returned one.
  const returned = returnedLines(order)
  const before = new Map(
    exchanges.toReversed().flatMap(({ operationId }, n) => {
      const earlier = exchanges.slice(0, -1 - n)
      const steps = order.operations.slice(0, Math.max(0, order.operations.indexOf(operationId)))
      return steps.flatMap(returned).map(line => [line, earlier] as const)
    }),
  )
  const named = new Map(
    order.lines.map(line => [line, line.ticketId ? line : unused(line, before.get(line) ?? exchanges)]),
  )
  const withId = (line: TicketLine) => named.get(line) ?? line
  const lines = [...order.lines]
  const taken: TicketLine[][] = []
  for (const [n, { from, to }] of [...exchanges.entries()].reverse()) {
    const isAnySwapped = lines.some(({ ticketId }) => ticketId)
    const added = to.flatMap(place => {
      // A swap changes the place, and stores the id that the ticket had.
      const swapped = isAnySwapped && firstPlace(order, place, exchanges.slice(0, n + 1))
      const at = [
        (line: TicketLine) => line.eventId === place.eventId && line.ticketId?.replace(/_+$/, '') === swapped,
        (line: TicketLine) => isSamePlace(line, place),
      ].reduce((found, isIt) => (found < 0 ? lines.findLastIndex(isIt) : found), -1)
      return lines.splice(at, 1).map(withId)
    })
    for (const [at, line] of from.entries()) {
      const next = added[at]
      const isSameEvent = next?.eventId === line.eventId
      named.set(
        line,
        isSameEvent ? withTicketId(line, ticketIdOf(next)) : unused(line, exchanges.slice(0, n)),
      )
    }
    lines.push(...from)
    taken.unshift(added)
  }
  return {
    order: {
      ...order,
      lines: order.lines.map(withId),
      ...(order.exchanges && { exchanges: exchanges.map(one => ({ ...one, from: one.from.map(withId) })) }),
    },
    first: lines.map(withId),
    taken,
  }
}

type Seated = Place & Pick<TicketLine, 'ticketId'>

/** A ticket that was exchanged for another performance started again there. */
function firstPlace(order: Order, line: Seated, exchanges: readonly Exchange[]): string {
  let first = line
  for (const { from, to } of exchanges.toReversed()) {
    if (first.ticketId) break
    const given = from[to.findIndex(place => isSamePlace(place, first))]
    if (given?.eventId === line.eventId) first = given
  }
  return first.ticketId ?? placeId(movesOf(order, first)[0]?.from ?? first)
}
