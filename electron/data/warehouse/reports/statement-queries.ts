import { type EventScope, oneEvent } from './event-scope'
import { heldForInWords } from './occupancy-queries'
import { typeNames } from './type-names'

/**
 * Earnings of the selected events, by price. The venue keeps the fees, the tax in them and any added tax. Tax in the remainder is
 * rounded once per event and rate, so each row holds the amount that it adds to the running tax total.
 */
const settled = `
    , priced AS (
        SELECT event_id, price_key, tax_rate, any_value(price_name) AS price, sum(quantity) AS tickets, sum(listed_minor) AS listed,
          coalesce(sum(quantity) FILTER (is_comp), 0) AS comps, -sum(discount_minor) AS discounts, sum(fee_minor) AS fees,
          sum(added_tax_minor) AS added, sum(paid_minor) + sum(due_minor) AS gross
        FROM ever WHERE currency = $currency GROUP BY ALL),
      settled AS (
        SELECT *, (round(so_far * tax_rate / (10000 + tax_rate))
          - round((so_far - gross + fees + added) * tax_rate / (10000 + tax_rate)))::BIGINT AS tax
        FROM (SELECT *, sum(gross - fees - added) OVER (PARTITION BY event_id, tax_rate ORDER BY price_key) AS so_far FROM priced))`

/** The takings from a row of `tickets`, excluding its fees and added tax. */
const takings = 'paid_minor + due_minor - fee_minor - added_tax_minor'

export const settlementQuery = ({ isChosen, eventColumn }: EventScope) => `${settled}
    SELECT coalesce(any_value(name), split_part(price_key, ':', 2)), any_value(price), sum(tickets), sum(listed), sum(comps),
      sum(discounts), sum(fees), sum(gross), sum(tax), sum(gross - fees - added - tax),
      sum(gross - fees - added - listed - discounts), price_key, sum(added) ${eventColumn('own.event_id')}
    FROM (FROM settled WHERE ${isChosen}) AS own
      LEFT JOIN ${typeNames} ON type_key = own.event_id || ':' || split_part(price_key, ':', 2)
    GROUP BY own.event_id, price_key ORDER BY 1, 4 DESC, 2, price_key`

/** Queries for what events have earned their promoters; see queries.ts. */
export const statementQueries = {
  settlement: settlementQuery(oneEvent),
  statement: `${settled}
    SELECT event_id, coalesce(name, event_id), starts_at, presenter, sum(tickets), sum(gross), sum(fees), sum(tax),
      sum(gross - fees - added - tax), sum(added)
    FROM settled LEFT JOIN events USING (event_id) GROUP BY ALL ORDER BY 3 NULLS FIRST, 2, 1`,
  'statement-dates': `${settled},
      earned AS (
        SELECT event_id, tickets, gross, fees, added, tax FROM settled
        UNION ALL SELECT event_id, 0, 0, 0, 0, 0 FROM chosen_events WHERE currency = $currency AND status <> 'draft')
    SELECT event_id, coalesce(name, event_id), starts_at, presenter, sum(tickets), sum(gross), sum(fees), sum(tax),
      sum(gross - fees - added - tax), coalesce(any_value(capacity) FILTER (status <> 'cancelled'), 0), sum(added)
    FROM earned LEFT JOIN events USING (event_id) LEFT JOIN house USING (event_id)
    GROUP BY 1, 2, 3, 4 ORDER BY 3 NULLS FIRST, 2, 1`,
  'statement-sales': `
    SELECT coalesce(name, ticket_type), price_name, listed, sum(tickets - comps), sum(comps), sum(takings)
    FROM (
      SELECT event_id, ticket_type, price_name, face_minor AS listed, sum(quantity) AS tickets,
        coalesce(sum(quantity) FILTER (is_comp), 0) AS comps, sum(${takings}) AS takings
      FROM ever WHERE currency = $currency GROUP BY ALL
    ) LEFT JOIN ${typeNames} USING (event_id, ticket_type)
    WHERE tickets <> 0 OR takings <> 0 GROUP BY ALL ORDER BY 1, 3 DESC, 2`,
  'statement-holds': `
    SELECT ${heldForInWords}, places
    FROM (
      SELECT kind, count(*) AS places FROM held_places JOIN chosen_events USING (event_id)
      WHERE status <> 'cancelled' AND currency = $currency GROUP BY kind)
    ORDER BY 2 DESC, 1`,
  // A payment covers the whole order, so every event in the order has the same share paid by card. Refunds are negative
  // payments.
  'statement-cards': `
    , ordered AS MATERIALIZED (
        SELECT order_id, event_id, sum(${takings})::DOUBLE AS takings FROM ever WHERE currency = $currency GROUP BY ALL),
      paid AS (
        SELECT order_id, sum(amount_minor) FILTER (method = 'card') AS by_card, sum(amount_minor) AS in_all
        FROM payments SEMI JOIN ordered USING (order_id) GROUP BY order_id)
    SELECT event_id, sum(round(takings * least(by_card, in_all) / in_all))::BIGINT
    FROM ordered JOIN paid USING (order_id) WHERE by_card > 0 AND in_all > 0 GROUP BY event_id ORDER BY event_id`,
}
