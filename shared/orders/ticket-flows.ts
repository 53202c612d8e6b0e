import { ticketPartOf } from '../codes/goods'
import { isAction } from '../contract/actions'
import type { Exchange, Order, Refund, TicketLine } from './order'
import { isSamePlace, taxIn } from './order-rules'
import { countsAsRevenue } from './order-states'
import { rateOn } from './taxes'
import { givingBack, negative, nothing, sum, type Worth, worthOf } from './worth'

/** Tickets that were added to or removed from an order at the same time. */
export interface TicketFlow {
  kind: 'sale' | 'refund' | 'exchange'
  line: TicketLine
  quantity: 1 | -1 | 0
  worth: Worth
  /** For a returned ticket: the discount it was sold with. `worth` holds only the amount refunded. */
  hadDiscountMinor?: number
  /** A negative amount is the part of `worth` that became a refund due. A positive amount is the payment of that refund. */
  dueMinor?: number
  at: string
  /** The step that caused the flow, or undefined for the sale itself. */
  operationId?: string
  /** For the payment of a refund due: the step that created the refund. */
  owedIn?: string
}

/** A ticket that the order has or once had, with its cost. */
interface Had {
  line: TicketLine
  worth: Worth
}

/**
 * All flows into and out of a sold order, oldest first. An order stores only its current state, so earlier states are
 * rebuilt by undoing its exchanges in reverse. The flows add up to the money taken, less refunds paid or due. Goods and
 * deposits have their own flows.
 */
export function flowsOf(whole: Order): TicketFlow[] {
  if (!countsAsRevenue(whole)) return []
  const order = ticketPartOf(whole)
  const { first, taken } = beforeExchanges(order)
  const exchanges = order.exchanges ?? []
  const firstMinor = order.totalMinor - sum(exchanges.map(({ differenceMinor }) => differenceMinor))
  const worths = worthOf(order, first, firstMinor, exchanges.length === 0 ? order.discounts : undefined)
  const had: Had[] = first.map((line, n) => ({ line, worth: worths[n] ?? nothing }))
  const soldAt = order.settledAt ?? order.startedAt
  const flows: TicketFlow[] = had.map(({ line, worth }) => ({
    kind: 'sale',
    line,
    quantity: 1,
    worth,
    at: soldAt,
  }))
  const steps = [
    ...exchanges.map((exchange, n) => ({
      id: exchange.operationId,
      move: () => exchanged(order, had, exchange, taken[n] ?? []),
    })),
    ...refundsByStep(order).map(([id, parts]) => ({ id, move: () => refunded(order, had, parts) })),
  ].sort((one, other) => order.operations.indexOf(one.id) - order.operations.indexOf(other.id))
  for (const { move } of steps) flows.push(...move())
  return withTaxOfTotal(flows, order)
}

/** Gives each flow its effect on the total tax at its rate, so that the flows add up to the tax on the receipt. */
function withTaxOfTotal(flows: readonly TicketFlow[], order: Order): TicketFlow[] {
  const keptByRate = new Map<number, number>()
  return flows.map(flow => {
    if (!flow.line.charges && !order.taxes[0]?.isOfTotal) return flow
    const rate = rateOn(flow.line, order)
    const beforeMinor = keptByRate.get(rate) ?? 0
    const afterMinor = beforeMinor + flow.worth.paidMinor
    keptByRate.set(rate, afterMinor)
    return {
      ...flow,
      worth: { ...flow.worth, taxMinor: taxIn(afterMinor, rate) - taxIn(beforeMinor, rate) },
    }
  })
}

/** Groups the refunds by step. Exchange refunds are left out, because they are part of the exchange's price difference. */
function refundsByStep({ refunds, exchanges = [] }: Order): [string, Refund[]][] {
  const bySteps = new Map<string, Refund[]>()
  for (const refund of refunds)
    bySteps.set(refund.operationId, [...(bySteps.get(refund.operationId) ?? []), refund])
  for (const exchange of exchanges) bySteps.delete(exchange.operationId)
  return [...bySteps]
}

/** The tickets added by one of the order's exchanges, even if a later exchange replaced them. */
export const takenIn = (order: Order, exchange: Exchange): TicketLine[] =>
  beforeExchanges(order).taken[order.exchanges?.indexOf(exchange) ?? -1] ?? []

/** The tickets that an order was sold with, and those added by each exchange. */
function beforeExchanges({ lines, exchanges = [] }: Order): { first: TicketLine[]; taken: TicketLine[][] } {
  let first = [...lines]
  const taken = exchanges.toReversed().map(({ from, to }) => {
    // New tickets are at the end of the list. If a seat has since been swapped with another order, find it by position
    // alone.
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
): TicketFlow[] {
  const gone = from.flatMap(line => takeOut(had, line))
  const goneMinor = sum(gone.map(({ worth }) => worth.paidMinor))
  const worths = worthOf(order, to, goneMinor + differenceMinor)
  const come = to.map((line, n) => ({ line, worth: worths[n] ?? nothing }))
  had.push(...come)
  const step = { kind: 'exchange', at, operationId } as const
  return [
    ...gone.map(({ line, worth }) => ({ ...step, line, worth: negative(worth), quantity: -1 as const })),
    ...come.map(ticket => ({ ...step, ...ticket, quantity: 1 as const })),
    ...order.refunds
      .filter(refund => refund.operationId === operationId)
      .flatMap(refund => debtsOf(order, refund))
      .flatMap(debt =>
        from.slice(0, 1).map(line => ({ ...step, line, worth: nothing, quantity: 0 as const, ...debt })),
      ),
  ]
}

/**
 * The flows for one step's refunds, which can use several methods. A refund due stops being the venue's money at this
 * step, but does not leave the drawer until a later step pays it.
 */
function refunded({ steps }: Order, had: Had[], parts: readonly Refund[]): TicketFlow[] {
  const back = parts.flatMap(part => part.lines).flatMap(place => takeOut(had, place))
  const giveBack = givingBack(back.map(({ worth }) => worth))
  return parts.flatMap(({ amountMinor, status, at, dueSince, lines, operationId }) => {
    const amounts = giveBack(amountMinor)
    const quantity = lines.length > 0 ? -1 : 0
    return back
      .flatMap(({ line, worth: { discountMinor } }, n): TicketFlow[] => {
        const worth = amounts[n] ?? nothing
        const returned: TicketFlow = {
          kind: 'refund',
          operationId,
          at: dueSince ?? at,
          line,
          worth,
          quantity,
        }
        const gone = { ...returned, ...(quantity && discountMinor && { hadDiscountMinor: discountMinor }) }
        const owed = { ...gone, dueMinor: worth.paidMinor }
        if (dueSince === undefined) return [status === 'due' ? owed : gone]
        const paying = payingStep(steps, at) ?? operationId
        return [
          owed,
          {
            ...returned,
            operationId: paying,
            owedIn: operationId,
            at,
            worth: nothing,
            quantity: 0,
            dueMinor: -worth.paidMinor,
          },
        ]
      })
      .filter(flow => flow.quantity !== 0 || flow.worth.paidMinor !== 0 || flow.dueMinor)
  })
}

/** When a refund became due, and when it was paid. Returns nothing for a refund that was paid immediately. */
export function debtsOf(
  { steps }: Pick<Order, 'steps'>,
  { amountMinor, status, at, dueSince, operationId }: Refund,
) {
  if (!status || amountMinor === 0) return []
  const owed = { at: dueSince ?? at, operationId, dueMinor: -amountMinor }
  const paid = {
    at,
    operationId: payingStep(steps, at) ?? operationId,
    owedIn: operationId,
    dueMinor: amountMinor,
  }
  return status === 'due' ? [owed] : [owed, paid]
}

/** The id of the step that ran at `at` and paid out refunds due. */
export const payingStep = (steps: Order['steps'], at: string): string | undefined =>
  steps?.find(step => step.at === at && isAction(step.action, 'paid-back'))?.operationId

/** Removes the ticket for a place from `had`. If there are two, removes the later one. */
function takeOut(had: Had[], place: Pick<TicketLine, 'eventId' | 'areaId' | 'slot'>): Had[] {
  const at = had.findLastIndex(({ line }) => isSamePlace(line, place))
  return at < 0 ? [] : had.splice(at, 1)
}
