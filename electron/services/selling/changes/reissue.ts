import { isAction } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import type { Order, Place, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { onSameCard } from '#shared/seasons/card'
import { claimKey } from '../../../data/keyspace'
import { requireKept } from './refunds'
import type { PlanStep } from './step-plan'

/** The highest issue number that fits in a ticket's code. */
const lastIssue = 255

/** Every ticket that the order has ever had, except those swapped to another order. */
const everyLine = ({ lines, exchanges = [] }: Order) => [...lines, ...exchanges.flatMap(({ from }) => from)]

/**
 * Returns an issue number higher than any that the order has printed, for any place. If there are two tickets for one
 * place, the door accepts the later one.
 * @throws Refusal `LIMIT_EXCEEDED`
 */
function nextIssue(order: Order): number {
  const issue = everyLine(order).reduce((most, { issue: own = 1 }) => Math.max(most, own), 1) + 1
  if (issue > lastIssue)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.reprintsOf(order.number), limit: lastIssue })
  return issue
}

/**
 * Gives a ticket the highest issue number in the order, because the order may have had this place before.
 * @throws Refusal `LIMIT_EXCEEDED`
 */
export function withHigherIssue(order: Order, line: TicketLine): TicketLine {
  return { ...line, issue: nextIssue(order) }
}

/** An order's new tickets start at the first issue, unless the order may already have printed a ticket for that place. */
export function withNewPaper(order: Order, lines: readonly TicketLine[]): TicketLine[] {
  // A place that was swapped to another order is no longer among this order's lines.
  const wasSwapped = order.steps?.some(({ action }) => isAction(action, 'swap')) ?? false
  const left = (order.moves ?? []).flatMap(({ eventId, seats }) =>
    seats.map(({ from }) => ({ ...from, eventId })),
  )
  const had = new Set([...everyLine(order), ...left].map(claimKey))
  const mayBeOut = (line: TicketLine) => wasSwapped || had.has(claimKey(line))
  if (!lines.some(mayBeOut)) return [...lines]
  const issue = nextIssue(order)
  return lines.map(line => (mayBeOut(line) ? { ...line, issue } : line))
}

const printedAgain = ({ season, ...line }: TicketLine): TicketLine => ({
  ...line,
  issue: (line.issue ?? 1) + 1,
  ...(season && { season: season.card ? { ...season, card: season.card + 1 } : season }),
})

/**
 * Reissues tickets for reprinting. The door accepts only the highest issue, so anyone who finds the original ticket
 * cannot get in with it. The first issue is 1 and is not stored.
 */
export function reissuePlan({ places }: { places: readonly Place[] }): PlanStep {
  return order => {
    const again = new Set(requireKept(order, places))
    // All tickets printed on one card are reissued together.
    for (const line of [...again]) for (const own of onSameCard(keptLines(order), line)) again.add(own)
    const lines = order.lines.map(line => (again.has(line) ? printedAgain(line) : line))
    if (lines.some(({ issue = 1, season }) => Math.max(issue, season?.card ?? 1) > lastIssue))
      throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.reprintsOf(order.number), limit: lastIssue })
    const issues = lines.filter((_, n) => lines[n] !== order.lines[n]).map(({ issue }) => issue)
    return { order: { ...order, lines }, action: 'reprint', detail: { tickets: again.size, issues } }
  }
}
