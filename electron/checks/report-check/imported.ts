import { importedChangesOf, importedPayment, withDepositChanges } from '#shared/orders/imported-changes'
import { type Order, type TicketLine, ticketsMinor } from '#shared/orders/order'

/**
 * Restates what later files did to an imported order as refunds and exchanges. If the order is no longer paid, or was
 * paid at the box office in the end, its imported sale becomes a second order.
 */
export function withImportsAsSteps(stored: Order): Order[] {
  const changes = importedChangesOf(stored)
  const sale = changes.find(({ kind }) => kind === 'sale')
  const order = changes.length > 0 ? withDepositChanges(stored, changes) : stored
  if (!sale) return [order]
  const gone = changes.flatMap(({ removed }) => removed)
  const isStillPaid = changes.flatMap(({ added }) => added).length > gone.length
  const empty = {
    lines: [],
    goods: [],
    payments: [],
    refunds: [],
    exchanges: [],
    steps: [],
    fees: [],
    totalMinor: 0,
  }
  const sold: Order = {
    ...order,
    ...(!isStillPaid && { ...empty, status: 'sold' }),
    settledAt: sale.at,
    settledBy: undefined,
  }
  // Tickets are matched by place here, and another ticket may have taken the place of one that was removed.
  const apart = (line: TicketLine) =>
    gone.includes(line) ? { ...line, slot: -1 - gone.indexOf(line) } : line
  for (const [n, { kind, at, added, removed, paidMinor }] of [...changes.entries()].reverse()) {
    const step = { operationId: `file-${n}`, at, by: order.seller }
    const [from, payment] = [removed.map(apart), importedPayment(order, at, paidMinor)]
    sold.operations = [step.operationId, ...sold.operations]
    if (kind !== 'refund') sold.payments = [payment, ...sold.payments]
    if (kind === 'exchange')
      sold.exchanges = [
        { ...step, from, to: added.map(apart), differenceMinor: paidMinor },
        ...(sold.exchanges ?? []),
      ]
    if (kind !== 'refund' || from.length === 0) continue
    const refund = { ...step, refundId: step.operationId, method: payment.method, amountMinor: -paidMinor }
    sold.refunds = [{ ...refund, lines: from }, ...sold.refunds]
    sold.lines = [...from, ...sold.lines]
    sold.totalMinor += ticketsMinor(from)
  }
  return isStillPaid ? [sold] : [order, sold]
}
