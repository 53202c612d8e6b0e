import { windowSeller } from '#shared/audience/seller'
import { tillElsewhere } from '#shared/orders/elsewhere'
import { orderState, orderStates } from '#shared/orders/order-states'
import type { ReportFilter } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { shopSeller } from '#shared/shop/seller'
import { audienceQueries } from './audience-queries'
import { bookQueries } from './book-queries'
import { buyerToday } from './buyer-today'
import { doorQueries } from './door-queries'
import { occupancyQueries, usableAreas } from './occupancy-queries'
import { receivableQueries } from './receivable-queries'
import { dateStatus, runConditions } from './run-places'
import { type Query, type RunName, runQueries } from './run-queries'
import { statementQueries } from './statement-queries'
import { methodIs } from './transfers'
import { typeNames } from './type-names'
import { upcomingQuery } from './upcoming-query'
import { yieldQueries } from './yield-queries'

const revenueStates = orderState.options.filter(status => orderStates[status].isRevenue)
const isRevenue = `status IN (${revenueStates.map(status => `'${status}'`).join(', ')})`

const isSoldHere = `terminal_id <> '${tillElsewhere}'`

/** Where each order was made. Its number tells, whereas `terminal_id` is the till at which it was paid. */
const channels = `(
      SELECT order_id, CASE
        WHEN starts_with(number, '${tillElsewhere}-') THEN 'imported' WHEN seller = '${shopSeller}' THEN 'online'
        WHEN seller = '${windowSeller}' THEN 'kiosk' WHEN starts_with(seller, 'api:') THEN 'api' ELSE 'counter' END AS channel
      FROM orders)`

/** The SQL condition on tickets and payments for each part of a filter. */
const conditions = {
  // A deleted performance is treated as its own production.
  productionId: `event_id IN (
    SELECT event_id FROM events WHERE production_id = $productionId
    UNION ALL (SELECT $productionId EXCEPT SELECT event_id FROM events))`,
  eventId: 'event_id = $eventId',
  eventIds: 'event_id IN (SELECT unnest($eventIds::JSON::VARCHAR[]))',
  eventType: 'event_id IN (SELECT event_id FROM events WHERE type = $eventType)',
  priceKey: '(price_key = $priceKey OR event_id || $priceKey = price_key)',
  ...runConditions,
  seller: 'seller = $seller',
  channel: `order_id IN (SELECT order_id FROM ${channels} WHERE channel = $channel)`,
  terminalId: 'terminal_id = $terminalId',
  // Used to look up the orders behind a figure in the sales-by-hour report.
  weekday: `weekday = $weekday AND ${isSoldHere}`,
  hour: 'hour = $hour',
  method: "(coalesce(method_name, method) = $method OR ($method = 'rounding' AND rounding_minor <> 0))",
} satisfies Partial<Record<keyof ReportFilter, string>>
type QueryConditionName = keyof typeof conditions

/**
 * The prefix of every query. It selects the page's tickets, orders, payments and events. Names are joined after
 * aggregation rather than to every ticket, which cuts the time to a third. The rest of the query can use `$now`, the
 * business day `$today` and the filter's fields as named parameters.
 * @param isOneOfMany whether anything was sold in another currency; filtering by currency doubles the time
 */
export function chosen(filter: ReportFilter, isOneOfMany: boolean): string {
  const period = [
    'day BETWEEN $from::DATE AND $until::DATE',
    ...(filter.isUpToNow ? ['(day < $until::DATE OR happened_at < $cutOff::TIMESTAMP)'] : []),
    ...(isOneOfMany ? ['currency = $currency'] : []),
  ]
  const asked = (...parts: QueryConditionName[]) =>
    parts.filter(part => filter[part] !== undefined).map(part => conditions[part])
  const where = (...all: string[]) => (all.length > 0 ? `WHERE ${all.join(' AND ')}` : '')
  const ofEvent = asked('productionId', 'eventId', 'eventIds', 'eventType')
  const ofTicket = [...ofEvent, ...asked('priceKey', 'zone', 'priceName', 'playsOn', 'seat')]
  const ofBoth = asked('seller', 'channel', 'terminalId', 'weekday', 'hour')
  const ofPayment = asked('method')
  const among = (table: string, is: readonly string[]) =>
    is.length > 0 ? [`order_id IN (SELECT order_id FROM ${table} ${where(...is)})`] : []
  const ofOrder = where(...period, ...ofBoth, ...among('payments', ofPayment), ...among('tickets', ofTicket))
  return `
  WITH chosen AS NOT MATERIALIZED (
      SELECT * FROM tickets ${where(...period, ...ofTicket, ...ofBoth, ...among('payments', ofPayment))}),
    chosen_payments AS NOT MATERIALIZED (
      SELECT * FROM payments ${where(...period, ...ofBoth, ...ofPayment, ...among('tickets', ofTicket))}),
    chosen_strays AS NOT MATERIALIZED (
      FROM (SELECT * REPLACE ('in-error' AS method) FROM stray_charges)
      ${where(...period, ...ofBoth, ...ofPayment, ...among('tickets', ofTicket))}),
    chosen_orders AS NOT MATERIALIZED (
      SELECT * FROM orders
      ${where(isRevenue, ...period, ...ofBoth, ...among('payments', ofPayment), ...among('tickets', ofTicket))}),
    chosen_goods AS NOT MATERIALIZED (SELECT * FROM goods ${ofOrder}),
    chosen_deposits AS NOT MATERIALIZED (SELECT * FROM deposits ${ofOrder}),
    chosen_events AS (SELECT * FROM events ${where(...ofEvent)}),
    -- Of all days, and of events that were removed since, too.
    ever AS NOT MATERIALIZED (SELECT * FROM tickets ${where(...ofEvent)}),
    ${usableAreas},
    house AS (SELECT event_id, sum(capacity) AS capacity FROM usable_areas GROUP BY event_id),
    sold AS (SELECT event_id, sum(quantity) AS sold FROM ever GROUP BY event_id),
    -- What counts of orders, each time something came or went: of one way of paying, what was paid that way.
    counted AS NOT MATERIALIZED (${countedFor(filter)})`
}

/** The heading under which a row of `goods` is listed. */
const extraName = "CASE kind WHEN 'gift' THEN 'gift-cards' WHEN 'donation' THEN 'donations' ELSE name END"

/** The totals over `chosen` that every sales report shows. */
const summed = `coalesce(sum(quantity), 0) AS tickets, coalesce(sum(paid_minor) - sum(refunded_minor), 0) AS gross,
    coalesce(sum(refunded_minor), 0) AS refunds, coalesce(sum(due_minor), 0) AS due,
    coalesce(sum(paid_minor) + sum(due_minor), 0) AS net`
const countedTickets = `
      SELECT order_id, happened_at, quantity AS tickets, paid_minor - refunded_minor AS gross, refunded_minor AS refunds,
        due_minor AS due, paid_minor + due_minor AS net
      FROM chosen`
/** A payment covers the whole order, so it has no ticket count. */
const countedPayments = `
      SELECT order_id, happened_at, NULL::INTEGER AS tickets, greatest(amount_minor, 0) AS gross,
        least(amount_minor, 0) AS refunds, 0 AS due, amount_minor AS net
      FROM (FROM chosen_payments UNION ALL FROM chosen_strays)`
const countedExtras = `
      SELECT order_id, happened_at, NULL::INTEGER AS tickets, greatest(net, 0) AS gross, least(net, 0) AS refunds, 0 AS due, net
      FROM (
        SELECT order_id, happened_at, paid_minor AS net FROM chosen_goods WHERE ${extraName} = $extra
        UNION ALL SELECT order_id, happened_at, held_minor - due_minor FROM chosen_deposits WHERE $extra = 'deposits')`

function countedFor({ method, extra }: ReportFilter): string {
  if (extra !== undefined) return countedExtras
  return method === undefined ? countedTickets : countedPayments
}

/** Deposits and mistaken card charges belong to no performance, so they appear only in venue-wide reports. */
const isWholeVenue = '($eventId IS NULL AND $productionId IS NULL)'

/**
 * Refunds due for deposits and merchandise. A manual ticket without a place is attributed to its performance, as is a
 * deposit for a cancelled performance.
 */
const dueBesideTickets = `(
            SELECT order_id, coalesce(blank_of, cancelled_event) AS event_id, due_minor FROM deposits JOIN orders USING (order_id)
            WHERE ${isWholeVenue} OR coalesce(blank_of, cancelled_event) IN (SELECT event_id FROM chosen_events))`

/** Orders are listed individually for this many of the latest movements. Earlier movements are totalled. */
const mostListed = 5_000

/** Sales grouped by `columns` and joined to their names, highest first. */
const by = (columns: string, names: string, joins: string, more = '') => `
    SELECT ${names}, tickets, gross, refunds, due, net${more} FROM (SELECT ${columns}, ${summed} FROM chosen GROUP BY ALL) ${joins}
    ORDER BY net DESC, 1, 2`

/** Payments and refunds by method, and cash rounding in a row of its own. */
const byMethod = (payments: string) => `
    SELECT coalesce(method_name, method), count(*) FILTER (direction = 'in'), coalesce(sum(amount_minor) FILTER (direction = 'in'), 0),
      coalesce(sum(amount_minor) FILTER (direction = 'out'), 0), sum(amount_minor)
    FROM ${payments} GROUP BY 1
    UNION ALL SELECT 'rounding', NULL, coalesce(sum(rounding_minor) FILTER (direction = 'in'), 0),
      coalesce(sum(rounding_minor) FILTER (direction = 'out'), 0), sum(rounding_minor)
    FROM ${payments} WHERE rounding_minor <> 0 HAVING count(*) > 0`

/** Takings from merchandise, gift cards and deposits, with the day, order, seller and till. */
const besideTickets = `(
      SELECT day, order_id, seller, terminal_id, paid_minor AS beside FROM chosen_goods
      UNION ALL SELECT day, order_id, seller, terminal_id, held_minor - due_minor FROM chosen_deposits)`

/**
 * Like `by`, but includes non-ticket sales. A seller or till with only non-ticket sales also gets a row.
 * @param ofOrder the join that supplies `column`, if it belongs to the whole order
 */
const byWho = (column: string, joins: string, { name = 'name', ofOrder = '' } = {}) => `
    SELECT ${column}, coalesce(${name}, ${column}), coalesce(tickets, 0), coalesce(gross, 0), coalesce(refunds, 0),
      coalesce(due, 0), coalesce(net, 0), coalesce(beside, 0)
    FROM (SELECT ${column}, ${summed} FROM chosen ${ofOrder} GROUP BY ALL)
      FULL JOIN (SELECT ${column}, sum(beside) AS beside FROM ${besideTickets} ${ofOrder} GROUP BY ALL) USING (${column}) ${joins}
    ORDER BY 7 DESC, 1, 2`

/** Imported orders have no till, so their seller is shown instead. */
const tillNames = `
      SELECT terminal_id, name FROM terminals
      UNION ALL SELECT terminal_id, string_agg(DISTINCT seller, ', ' ORDER BY seller) FROM chosen
      WHERE terminal_id = '${tillElsewhere}' AND seller NOT IN (SELECT username FROM people) GROUP BY terminal_id`

/**
 * Each report's query, which follows `chosen`. Columns are in the order given in shared/reports/reports.ts. Every ORDER
 * BY ends with a tie-breaker, because DuckDB returns equal rows in arbitrary order.
 */
const written: Record<Exclude<ReportName, RunName>, Query> = {
  ...occupancyQueries,
  ...audienceQueries,
  ...statementQueries,
  ...yieldQueries,
  ...doorQueries,
  upcoming: upcomingQuery,
  ...bookQueries,
  ...receivableQueries,
  overview: `
    SELECT ${summed},
      -- Orders that have or had tickets. An imported sale still counts if a later file has withdrawn it.
      (SELECT count(*) FROM chosen_orders
        WHERE ${isSoldHere} AND (ticket_count > 0 OR order_id IN (SELECT order_id FROM tickets WHERE quantity < 0)))
        + count(DISTINCT order_id) FILTER (movement = 'sale' AND NOT ${isSoldHere}),
      (SELECT coalesce(sum(total_minor - goods_minor), 0) FROM orders
        WHERE status = 'reserved' AND currency = $currency AND order_id IN (
          SELECT order_id FROM reservations SEMI JOIN chosen_events USING (event_id))),
      (SELECT coalesce(sum(beside), 0) FROM ${besideTickets})
    FROM chosen`,
  'by-event-type': `
    SELECT coalesce(type, '?'), sum(tickets), sum(gross), sum(refunds), sum(due), sum(net)
    FROM (SELECT event_id, ${summed} FROM chosen GROUP BY event_id) LEFT JOIN events USING (event_id)
    GROUP BY 1 ORDER BY 6 DESC, 1`,
  'by-event': by(
    'event_id',
    'event_id, coalesce(name, event_id), starts_at, type',
    'LEFT JOIN events USING (event_id) LEFT JOIN house USING (event_id) LEFT JOIN sold USING (event_id)',
    ', sold / nullif(capacity, 0)',
  ),
  performances: `
    SELECT coalesce(production_id, event_id), event_id, coalesce(name, event_id), starts_at, type, coalesce(sold, 0),
      ${dateStatus}, coalesce(taken_back, 0)
    FROM chosen_events FULL JOIN sold USING (event_id)
      LEFT JOIN (SELECT event_id, -sum(quantity) AS taken_back FROM ever WHERE cause = 'cancellation' GROUP BY ALL) USING (event_id)
    ORDER BY starts_at DESC NULLS LAST, 2`,
  'with-comps': `
    SELECT event_id, sum(quantity), coalesce(sum(quantity) FILTER (is_comp), 0), sum(paid_minor) + sum(due_minor)
    FROM chosen GROUP BY event_id ORDER BY event_id`,
  'by-ticket-type': by(
    'price_key, any_value(price_name) AS price',
    "price_key, coalesce(events.name, split_part(price_key, ':', 1)), coalesce(type_names.name, split_part(price_key, ':', 2)), price",
    `LEFT JOIN events ON events.event_id = split_part(price_key, ':', 1)
      LEFT JOIN ${typeNames} ON type_key = split_part(price_key, ':', 1) || ':' || split_part(price_key, ':', 2)`,
    ", split_part(price_key, ':', 1), starts_at",
  ),
  'by-seller': byWho('seller', 'LEFT JOIN people ON people.username = seller'),
  'by-channel': byWho('channel', '', {
    name: "'channel-' || channel",
    ofOrder: `JOIN ${channels} USING (order_id)`,
  }),
  'by-terminal': byWho('terminal_id', `LEFT JOIN (${tillNames}) USING (terminal_id)`),
  'by-method': `${byMethod('chosen_payments')} ORDER BY 5 DESC, 1`,
  received: `
    SELECT method, times, if(is_money, gross, 0), if(is_money, refunds, 0), if(is_money, net, 0), if(is_money, 0, net)
    FROM (
      SELECT *, NOT ${methodIs('bringsNoMoney')} AS is_money
      FROM (${byMethod('(FROM chosen_payments UNION ALL FROM chosen_strays)')}) AS own(method, times, gross, refunds, net))
    ORDER BY is_money DESC, net DESC, method`,
  'by-goods': `
    SELECT * FROM (
      SELECT ${extraName}, sum(quantity), sum(greatest(paid_minor, 0)),
        sum(least(paid_minor, 0)), sum(paid_minor)
      FROM chosen_goods GROUP BY 1
      UNION ALL SELECT 'deposits', NULL, sum(greatest(held_minor, 0)), sum(least(held_minor, 0) - due_minor),
        sum(held_minor - due_minor)
      FROM chosen_deposits HAVING count(*) > 0)
    ORDER BY 5 DESC, 1`,
  donors: `
    , given AS (
        SELECT day, order_id, sum(amount) AS amount, sum(of_refunds) AS of_refunds
        FROM (
          SELECT day, order_id, paid_minor AS amount, 0 AS of_refunds FROM chosen_goods WHERE kind = 'donation'
          UNION ALL SELECT day, order_id, -amount_minor, -amount_minor FROM chosen_payments WHERE method = 'donation')
        GROUP BY ALL)
    SELECT given.day, order_id, number, coalesce(people.name, orders.name), coalesce(orders.phone, people.phone),
      of_refunds, amount
    FROM given JOIN orders USING (order_id) ${buyerToday}
    WHERE amount <> 0 OR of_refunds <> 0 ORDER BY given.day, number`,
  'by-day': `SELECT day, ${summed} FROM chosen GROUP BY day ORDER BY day`,
  'by-time': `
    SELECT hour, ${summed}, count(*) FILTER (quantity > 0)
    FROM chosen GROUP BY hour ORDER BY hour`,
  'by-order': `
    SELECT day, order_id, number, coalesce(tickets, 0), coalesce(gross, 0), coalesce(refunds, 0), coalesce(due, 0),
      coalesce(net, 0), coalesce(fees, 0), coalesce(tax, 0), coalesce(beside, 0)
    FROM (SELECT day, order_id, ${summed}, sum(fee_minor) AS fees, sum(tax_minor) AS tax FROM chosen GROUP BY ALL)
      FULL JOIN (SELECT day, order_id, sum(beside) AS beside FROM ${besideTickets} GROUP BY ALL) USING (day, order_id)
      LEFT JOIN (SELECT order_id, number FROM orders) USING (order_id)
    ORDER BY day, number`,
  'by-hour': `
    SELECT weekday, hour, count(*) FILTER (quantity > 0), sum(paid_minor)
    FROM chosen WHERE movement <> 'refund' AND ${isSoldHere} GROUP BY weekday, hour ORDER BY (weekday + 7 - $firstDay) % 7, hour`,
  load: `
    , sold_here AS NOT MATERIALIZED (FROM chosen_orders WHERE ${isSoldHere})
    SELECT hour, sales, tickets, most, seconds
    FROM (
        SELECT hour, count(*) AS sales, sum(ticket_count) AS tickets, median(seconds)::INTEGER AS seconds
        FROM sold_here GROUP BY hour)
      JOIN (
        SELECT hour, max(sales) AS most
        FROM (SELECT any_value(hour) AS hour, count(*) AS sales FROM sold_here GROUP BY epoch_us(happened_at) // 60000000)
        GROUP BY hour) USING (hour)
    ORDER BY hour`,
  corrections: `
    -- A returned ticket counts where its money does: as due back until that is paid. Without money, it counts nowhere.
    -- An exchange has another cause if it withdraws the refund for a cancelled or postponed performance.
    , returned AS (
        SELECT -sum(quantity) FILTER (movement = 'refund') AS tickets, -sign(sum(due_minor)) AS owed,
          sum(paid_minor) FILTER (movement = 'refund') AS paid
        FROM chosen WHERE movement = 'refund' OR (movement = 'exchange' AND cause <> 'exchange')
        GROUP BY order_id, event_id, area_id, slot)
    SELECT 'Discounts and vouchers', coalesce(sum(quantity) FILTER (discount_minor <> 0), 0), -coalesce(sum(discount_minor), 0) FROM chosen
    UNION ALL SELECT 'Comps, at list price', coalesce(sum(quantity), 0), -coalesce(sum(listed_minor), 0) FROM chosen WHERE is_comp
    UNION ALL SELECT 'Given back', coalesce(sum(tickets - owed) FILTER (paid <> 0 OR owed <> 0), 0), coalesce(sum(paid), 0) FROM returned
    UNION ALL SELECT 'Due back', (SELECT coalesce(sum(owed), 0) FROM returned), coalesce(sum(due_minor), 0) FROM chosen
    UNION ALL SELECT 'Exchanges', count(*) FILTER (quantity > 0), coalesce(sum(paid_minor), 0) FROM chosen WHERE movement = 'exchange'
    UNION ALL SELECT 'Fees, in what was kept', NULL, coalesce(sum(fee_minor), 0) FROM chosen
    UNION ALL SELECT 'Tax, in what was kept', NULL, coalesce(sum(tax_minor), 0) FROM chosen`,
  orders: `
    , latest AS MATERIALIZED (
        SELECT DISTINCT order_id FROM (SELECT order_id FROM counted ORDER BY happened_at DESC, order_id DESC LIMIT ${mostListed})),
      listed AS MATERIALIZED (
        SELECT order_id, count(*) AS movements, sum(tickets) AS tickets, sum(gross) AS gross, sum(refunds) AS refunds,
          sum(due) AS due, sum(net) AS net
        FROM counted SEMI JOIN latest USING (order_id) GROUP BY order_id)
    SELECT order_id, number, happened_at, coalesce(people.name, seller), coalesce(terminals.name, terminal_id),
      coalesce(tickets, ticket_count), gross, refunds, due, net
    FROM listed JOIN orders USING (order_id) LEFT JOIN people ON username = seller LEFT JOIN terminals USING (terminal_id)
    UNION ALL
    SELECT NULL, 'Earlier orders', NULL, NULL, NULL, every.tickets - own.tickets, every.gross - own.gross,
      every.refunds - own.refunds, every.due - own.due, every.net - own.net
    FROM
      (SELECT count(*) AS movements, sum(tickets) AS tickets, sum(gross) AS gross, sum(refunds) AS refunds, sum(due) AS due, sum(net) AS net
        FROM counted) AS every,
      (SELECT sum(movements) AS movements, sum(tickets) AS tickets, sum(gross) AS gross, sum(refunds) AS refunds,
        sum(due) AS due, sum(net) AS net FROM listed) AS own
    WHERE every.movements > own.movements
    ORDER BY 3 DESC NULLS LAST, 1 DESC`,
  abandoned: `
    , given_up AS (
        -- A basket that moved lives on in the next one. Of several baskets for one order, the last says how it ended.
        SELECT * FROM holds ANTI JOIN holds AS later ON later.moved_from = holds.basket_key
        QUALIFY basket_key = last_value(basket_key) OVER (
          PARTITION BY order_id ORDER BY ended_at NULLS LAST ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING))
    SELECT coalesce(name, event_id), step, count(DISTINCT order_id), sum(quantity), sum(price_minor), event_id, starts_at
    FROM (
      SELECT order_id, event_id, quantity, price_minor, CASE
          WHEN status IS NULL AND ended_at < open_until THEN 'put-back'
          WHEN status IS NULL THEN 'ran-out'
          WHEN reserved_until IS NULL THEN 'not-paid'
          ELSE 'not-collected' END AS step
      FROM given_up LEFT JOIN orders USING (order_id) 
      WHERE ended_at IS NOT NULL AND coalesce(status, 'released') = 'released'
        AND given_up.day BETWEEN $from::DATE AND $until::DATE AND given_up.currency = $currency
    ) AS told SEMI JOIN chosen_events USING (event_id) LEFT JOIN events USING (event_id)
    GROUP BY ALL ORDER BY 5 DESC, 1, 2, 7, 6`,
  'due-back': `
    , owed AS (
        SELECT order_id, string_agg(DISTINCT name, ', ' ORDER BY name) AS events, -sum(due_minor) AS due
        FROM (
          SELECT order_id, event_id, due_minor FROM ever
          UNION ALL SELECT order_id, event_id, due_minor FROM ${dueBesideTickets}
        ) LEFT JOIN events USING (event_id) WHERE due_minor <> 0 GROUP BY order_id)
    SELECT order_id, number, coalesce(people.name, orders.name), coalesce(orders.phone, people.phone), events,
      coalesce(due, 0), mischarged_minor
    FROM orders LEFT JOIN owed USING (order_id) ${buyerToday}
    WHERE currency = $currency AND (due > 0 OR (mischarged_minor > 0 AND ${isWholeVenue})) ORDER BY number`,
  'due-by-date': `
    , owed AS (
        SELECT order_id, event_id, -sum(due_minor) AS due, sum(wrong) AS wrong
        FROM (
          SELECT order_id, event_id, due_minor, 0 AS wrong FROM ever WHERE due_minor <> 0
          UNION ALL SELECT order_id, event_id, due_minor, 0 FROM ${dueBesideTickets}
          UNION ALL SELECT order_id, NULL, 0, mischarged_minor FROM orders WHERE mischarged_minor > 0 AND ${isWholeVenue})
        GROUP BY ALL)
    SELECT order_id, number, coalesce(people.name, orders.name), coalesce(orders.phone, people.phone),
      coalesce(events.name, event_id), due, wrong, event_id, starts_at
    FROM owed JOIN orders USING (order_id) ${buyerToday} LEFT JOIN events USING (event_id)
    WHERE orders.currency = $currency AND (due <> 0 OR wrong > 0) ORDER BY number, starts_at, event_id`,
  pace: `
    , days AS (
        SELECT greatest(0, events.day - tickets.day) AS days, sum(quantity) AS more
        FROM tickets JOIN events USING (event_id) WHERE event_id = $eventId GROUP BY ALL)
    SELECT days, sum(more) OVER later, sum(more) OVER later / nullif((SELECT capacity FROM house WHERE event_id = $eventId), 0)
    FROM days WINDOW later AS (ORDER BY days DESC) ORDER BY days DESC`,
}

export const queries: Record<ReportName, Query> = { ...written, ...runQueries(written) }
