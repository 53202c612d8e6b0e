import type { Activity, Interim } from '#shared/drawers/contract'
import { amountOf } from '#shared/drawers/figures'
import { dueBackMinor } from '#shared/orders/order-rules'
import { sum } from '#shared/orders/worth'
import type { Connection } from '../../cluster/etcd/model'
import { readOrders } from '../orders'
import type { readRecords } from './records'

const salesShown = 8

/** The shift activity shown on a drawer's page. */
export async function activityOf(
  connection: Connection,
  { shift, report }: Interim,
  { posted, movements, mayOwe }: Awaited<ReturnType<typeof readRecords>>,
  aboutToPayMinor = 0,
): Promise<Activity> {
  const rows: Activity['lastSales'] = posted
    .filter(({ posting }) => posting.money.length > 0 || posting.heldMinor > 0)
    .map(
      ({
        orderId,
        orderNumber: number,
        action = 'sale',
        at = shift.openedAt,
        posting: { money, currency },
      }) => ({
        orderId,
        number,
        at,
        action,
        currency,
        methods: [...new Set(money.map(({ method }) => method))],
        amountMinor: amountOf(money),
      }),
    )
  const lastSales = rows.sort((one, other) => other.at.localeCompare(one.at)).slice(0, salesShown)
  const newestOf = (orderId: string) => lastSales.find(lastSale => lastSale.orderId === orderId)
  for (const { order } of await readOrders(connection, mayOwe.filter(newestOf))) {
    const row = newestOf(order.orderId)
    if (row) row.dueMinor = dueBackMinor(order)
  }
  const tickets = report.sections.flatMap(section => section.tickets)
  return {
    sales: posted.filter(({ action }) => action === 'sale').length,
    tickets: sum(tickets.map(({ way, count }) => (way === 'sold' ? count : -count))),
    cardsMinor: amountOf(report.sections[0]?.money.filter(({ method }) => method === 'card') ?? []),
    isOverdrawn: (report.sections[0]?.expectedMinor ?? 0) < aboutToPayMinor,
    lastSales,
    movements: [...movements],
  }
}
