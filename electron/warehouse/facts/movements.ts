import type { Exchange, Order, Refund, TicketLine } from '#shared/domain/order'
import { isSamePlace } from '#shared/domain/order-rules'
import { countsAsRevenue } from '#shared/domain/order-states'
import { givingBack, negative, nothing, sum, type Worth, worthOf } from './worth'

/** Some of an order's tickets that came or went at one moment. */
export interface Movement {
  kind: 'sale' | 'refund' | 'exchange'
  line: TicketLine
  quantity: 1 | -1 | 0
  worth: Worth
  at: string
  /** The step that did it; undefined for the sale itself. */
  operationId?: string
}

/** A ticket that was in the order at some time, with what it cost. */
interface Had {
  line: TicketLine
  worth: Worth
}

/**
 * Everything that came into an order that was sold, and went out of it, in the order it happened. An order says how it
 * stands now: what stood there before an exchange is found by undoing them, the last one first. The amounts of all
 * movements add up to what was taken less what was given back.
 */
export function movementsOf(order: Order): Movement[] {
  if (!countsAsRevenue(order)) return []
  const { first, taken } = beforeExchanges(order)
  const exchanges = order.exchanges ?? []
  const firstMinor = order.totalMinor - sum(exchanges.map(({ differenceMinor }) => differenceMinor))
  const worths = worthOf(order, first, firstMinor, exchanges.length === 0 ? order.discounts : undefined)
  const had: Had[] = first.map((line, n) => ({ line, worth: worths[n] ?? nothing }))
  const soldAt = order.settledAt ?? order.startedAt
  const movements: Movement[] = had.map(({ line, worth }) => ({
    kind: 'sale',
    line,
    quantity: 1,
    worth,
    at: soldAt,
  }))
  for (const [n, exchange] of exchanges.entries()) {
    movements.push(...exchanged(order, had, exchange, taken[n] ?? []))
  }
  for (const parts of refundsByStep(order)) movements.push(...refunded(had, parts))
  return movements
}

/** What an exchange gave back stands in its difference. */
function refundsByStep({ refunds, exchanges = [] }: Order): Iterable<Refund[]> {
  const bySteps = new Map<string, Refund[]>()
  for (const refund of refunds)
    bySteps.set(refund.operationId, [...(bySteps.get(refund.operationId) ?? []), refund])
  for (const exchange of exchanges) bySteps.delete(exchange.operationId)
  return bySteps.values()
}

/** The tickets an order was sold with, and those that each exchange brought. */
function beforeExchanges({ lines, exchanges = [] }: Order): { first: TicketLine[]; taken: TicketLine[][] } {
  let first = [...lines]
  const taken = exchanges.toReversed().map(({ from, to }) => {
    // New tickets stand last. One that changed its seat with another order since is found by that alone.
    const brought = to.map(place => {
      const at = first.findLastIndex(line => isSamePlace(line, place))
      return first.splice(at >= 0 ? at : first.length - 1, 1)
    })
    first = [...first, ...from]
    return brought.flat()
  })
  return { first, taken: taken.reverse() }
}

function exchanged(
  order: Order,
  had: Had[],
  { from, differenceMinor, at, operationId }: Exchange,
  to: readonly TicketLine[],
): Movement[] {
  const gone = from.flatMap(line => takeOut(had, line))
  const goneMinor = sum(gone.map(({ worth }) => worth.paidMinor))
  const worths = worthOf(order, to, goneMinor + differenceMinor)
  const come = to.map((line, n) => ({ line, worth: worths[n] ?? nothing }))
  had.push(...come)
  const step = { kind: 'exchange', at, operationId } as const
  return [
    ...gone.map(({ line, worth }) => ({ ...step, line, worth: negative(worth), quantity: -1 as const })),
    ...come.map(own => ({ ...step, ...own, quantity: 1 as const })),
  ]
}

/**
 * What one step gave back, perhaps in several ways. The tickets come back when it is made; money that is due counts on
 * the day it is paid.
 */
function refunded(had: Had[], parts: readonly Refund[]): Movement[] {
  const back = parts.flatMap(part => part.lines).flatMap(place => takeOut(had, place))
  const giveBack = givingBack(back.map(({ worth }) => worth))
  return parts.flatMap(({ amountMinor, status, at, dueSince, lines, operationId }) => {
    const amounts = giveBack(status === 'due' ? 0 : amountMinor)
    const step = { kind: 'refund', operationId } as const
    const paid = back.map(({ line }, n) => ({ ...step, at, line, worth: amounts[n] ?? nothing }))
    const isNow = lines.length > 0 && dueSince === undefined
    const money = paid.map(own => ({ ...own, quantity: isNow ? (-1 as const) : (0 as const) }))
    const tickets =
      lines.length > 0 && dueSince !== undefined
        ? back.map(({ line }) => ({
            ...step,
            at: dueSince,
            line,
            worth: nothing,
            quantity: -1 as const,
          }))
        : []
    return [...tickets, ...money.filter(({ quantity, worth }) => quantity !== 0 || worth.paidMinor !== 0)]
  })
}

/** Takes the ticket on a place out of `had`; of two that were there one after the other, the later one. */
function takeOut(had: Had[], place: Pick<TicketLine, 'eventId' | 'areaId' | 'slot'>): Had[] {
  const at = had.findLastIndex(({ line }) => isSamePlace(line, place))
  return at < 0 ? [] : had.splice(at, 1)
}
