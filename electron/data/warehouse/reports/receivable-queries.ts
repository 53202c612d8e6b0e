import type { ReportFilter } from '#shared/reports/contract'
import { agencySales } from '#shared/reports/receivable-reports'
import { buyerToday } from './buyer-today'
import { ahead } from './occupancy-queries'
import { methodIs } from './transfers'

/** An order counts in full if any of its tickets is for one of the filter's performances. */
const isChosen = ({ productionId, eventId, eventIds, eventType }: ReportFilter) =>
  (productionId ?? eventId ?? eventIds ?? eventType) === undefined
    ? 'true'
    : 'order_id IN (SELECT order_id FROM ever UNION ALL SELECT order_id FROM reservations SEMI JOIN chosen_events USING (event_id))'

/** The queries for the reports in shared/reports/receivable-reports.ts (see queries.ts). */
export const receivableQueries = {
  receivables: (filter: ReportFilter) => `
    , unpaid AS (
        SELECT order_id, invoice, number, total_minor - coalesce(held, 0) AS amount,
          -- An invoice is owed by its addressee, such as a school, and not by the customer who booked.
          if(invoice IS NULL, coalesce(people.name, orders.name), coalesce(orders.name, people.name)) AS name,
          -- A reservation with a deposit never expires, so its balance is due at the first performance.
          CASE WHEN invoice IS NOT NULL THEN due_day WHEN held > 0 THEN first_day ELSE least(due_day, first_day) END AS due
        FROM orders ${buyerToday}
          LEFT JOIN (SELECT order_id, sum(held_minor) AS held FROM deposits GROUP BY ALL) USING (order_id)
          LEFT JOIN (SELECT order_id, min(day) AS first_day FROM reservations JOIN events USING (event_id) GROUP BY ALL) USING (order_id)
        WHERE due_day IS NOT NULL AND currency = $currency AND ${isChosen(filter)})
    SELECT order_id, nullif(name, ''), if(invoice IS NULL, 'reservation', 'invoice'), coalesce(invoice, number), due,
      if(due < $today::DATE, $today::DATE - due, NULL), if(due < $today::DATE, amount, 0), amount
    FROM unpaid WHERE amount > 0
    UNION ALL
    SELECT NULL, orders.seller, '${agencySales}', NULL, NULL, NULL, 0, sum(amount_minor)
    FROM payments JOIN orders USING (order_id)
    WHERE ${methodIs('refundedBy')} AND orders.currency = $currency AND ${isChosen(filter)}
    GROUP BY orders.seller HAVING sum(amount_minor) <> 0
    ORDER BY 5 NULLS LAST, 8 DESC, 4, 2`,
  advance: `
    , ${ahead},
      coming AS NOT MATERIALIZED (
        SELECT tickets.*, ahead.day > $today::DATE AS is_later
        FROM tickets JOIN ahead USING (event_id) WHERE tickets.currency = $currency)
    SELECT today + later + imported + held, today, later, imported, held
    FROM
      (SELECT coalesce(sum(owed_minor) FILTER (NOT is_later), 0) AS today, coalesce(sum(owed_minor) FILTER (is_later), 0) AS later
        FROM coming),
      -- The previous system's tickets are no liability in the accounts, so they have no owed_minor.
      (SELECT coalesce(sum(paid_minor), 0) AS imported
        FROM coming ANTI JOIN (FROM coming WHERE quantity < 0 AND cause <> 'before') AS returned USING (order_id, event_id, area_id, slot)
        WHERE cause = 'before'),
      (SELECT coalesce(sum(held_minor), 0) AS held FROM deposits
        WHERE currency = $currency AND order_id IN (SELECT order_id FROM reservations SEMI JOIN ahead USING (event_id)))`,
}
