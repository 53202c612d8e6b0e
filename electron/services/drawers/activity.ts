import type { Activity, Interim } from '#shared/drawers/contract'
import { amountOf } from '#shared/drawers/figures'
import type { ShiftRecords } from '#shared/drawers/report'
import { sum } from '#shared/orders/worth'

const salesShown = 8

/** What the page of a drawer shows of its shift. */
export function activityOf({ shift, report }: Interim, { posted, movements }: ShiftRecords): Activity {
  const paid = posted
    .filter(({ posting }) => posting.money.length > 0)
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
  const tickets = report.sections.flatMap(section => section.tickets)
  return {
    sales: posted.filter(({ action }) => action === 'sale').length,
    tickets: sum(tickets.map(({ way, count }) => (way === 'sold' ? count : -count))),
    cardsMinor: amountOf(report.sections[0]?.money.filter(({ method }) => method === 'card') ?? []),
    lastSales: paid.sort((one, other) => other.at.localeCompare(one.at)).slice(0, salesShown),
    movements: [...movements],
  }
}
