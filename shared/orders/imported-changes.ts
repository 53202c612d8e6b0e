import { depositedMinor } from './deposits'
import { isElsewhere } from './elsewhere'
import { flowsOf } from './flows'
import { type Order, type Payment, type TicketLine, ticketsMinor } from './order'
import { isSamePlace } from './order-rules'
import { rateOn } from './taxes'

/* A later file rewrites an imported order. The order keeps what it replaced, so that the change counts on its own day. */

/** The tickets that were paid for elsewhere, and the deposit that was taken there. Steps change neither. */
function importedSaleOf(order: Order) {
  const payments = order.payments.filter(isElsewhere)
  const flows = payments.some(({ isDeposit }) => !isDeposit) ? flowsOf(order) : []
  return {
    lines: flows.flatMap(({ kind, line }) => (kind === 'sale' ? line : [])),
    depositMinor: depositedMinor({ payments, refunds: [] }),
  }
}

/** Everything by which reports group a ticket's money. A change of seats alone moves no money. */
const termsOf = (line: TicketLine, order: Order) =>
  [line.eventId, line.ticketType, line.priceType, line.priceName, line.oldPrice, line.priceMinor]
    .concat(line.season?.packageId, rateOn(line, order))
    .join('\t')

/** Returns `after`, with a record of the sale that it replaces if that sale was different. */
export function withSaleSuperseded(before: Order, after: Order, until: string): Order {
  const [had, has] = [importedSaleOf(before), importedSaleOf(after)]
  const unmatched = new Map(has.lines.entries())
  const match = (line: TicketLine, isAnywhere: boolean) => {
    const terms = termsOf(line, before)
    const [n = -1] =
      [...unmatched].find(
        ([, now]) => (isAnywhere || isSamePlace(now, line)) && termsOf(now, after) === terms,
      ) ?? []
    return unmatched.delete(n) ? n : undefined
  }
  const inPlace = had.lines.map(line => match(line, false))
  const lines = had.lines.map(
    (line, n) =>
      inPlace[n] ??
      match(line, true) ?? { ...line, charges: { tax: { name: '', basisPoints: rateOn(line, before) } } },
  )
  const { depositMinor } = had
  if (depositMinor === has.depositMinor && unmatched.size === 0 && lines.every((line, n) => line === n))
    return after
  return { ...after, superseded: [...(before.superseded ?? []), { until, lines, depositMinor }] }
}

/** What one file did to an order. `paidMinor` and `depositMinor` are the increases in its price and its deposit. */
export interface ImportedChange {
  kind: 'sale' | 'exchange' | 'refund'
  at: string
  added: TicketLine[]
  removed: TicketLine[]
  paidMinor: number
  depositMinor: number
}

/** The first import, dated at the sale, followed by each later file. Empty if no later file has changed the sale. */
export function importedChangesOf(order: Order): ImportedChange[] {
  const { superseded, startedAt } = order
  if (!superseded) return []
  const changes: ImportedChange[] = []
  let later = importedSaleOf(order)
  for (const earlier of [{ until: startedAt, lines: [], depositMinor: 0 }, ...superseded].reverse()) {
    const lines = earlier.lines.flatMap(line => (typeof line === 'number' ? (later.lines[line] ?? []) : line))
    const added = later.lines.filter(line => !lines.includes(line))
    changes.unshift({
      kind: added.length > 0 ? 'exchange' : 'refund',
      at: earlier.until > startedAt ? earlier.until : startedAt,
      added,
      removed: lines.filter(line => !later.lines.includes(line)),
      paidMinor: ticketsMinor(later.lines) - ticketsMinor(lines),
      depositMinor: later.depositMinor - earlier.depositMinor,
    })
    later = { lines, depositMinor: earlier.depositMinor }
  }
  const first = changes.find(({ kind }) => kind === 'exchange')
  return changes.map(change => (change === first ? { ...change, kind: 'sale' } : change))
}

/** The money that a file added, or took away if the amount is negative. */
export const importedPayment = ({ orderId, elsewhere }: Order, at: string, amountMinor: number): Payment => ({
  paymentId: `${orderId}.1`,
  method: elsewhere?.agency ? 'agency' : 'before',
  status: 'captured',
  amountMinor,
  at,
})

/** The order's payments at the box office, and each change to its imported deposit as a payment of its own. */
export const withDepositChanges = (order: Order, changes: readonly ImportedChange[]): Order => ({
  ...order,
  payments: changes
    .filter(({ depositMinor }) => depositMinor !== 0)
    .map(
      ({ at, depositMinor }): Payment => ({ ...importedPayment(order, at, depositMinor), isDeposit: true }),
    )
    .concat(order.payments.filter(payment => !isElsewhere(payment))),
})
