const isCurrent = 'passages.day >= chosen_events.day'
const arrives = `passages.is_arrival AND ${isCurrent}`

/**
 * The door scans, each with the reason why the Tonight screen lists it as an exception. A cancellation refunds all
 * customers, so it does not count as an exception. For the original night of a postponed performance, only the scans that
 * raised an objection at the door are kept.
 */
const judged = `judged AS (
        SELECT passages.* REPLACE (coalesce(objection,
            CASE WHEN NOT (${arrives}) OR status = 'cancelled' THEN NULL WHEN is_refunded THEN 'refunded-since'
              WHEN NOT is_refunded AND coalesce(happened_at <= reseated_after, true) THEN 'exchanged-since' END) AS objection,
            (${arrives}) AS is_arrival),
          is_refunded IS NOT NULL AND reseated_after IS NULL AS is_gone
        FROM passages JOIN chosen_events USING (event_id) LEFT JOIN gone_tickets USING (event_id, order_id, ticket)
        WHERE ${isCurrent} OR passages.objection IS NOT NULL)`

/** The queries for the door reports (see queries.ts). `is_arrival` and `gone_tickets` are filled in by the door's own rules. */
export const doorQueries = {
  // A manual ticket counts as admitted, without a scan, on the day that it was sold for. If it has no place, it is stored
  // as a merchandise item. It still counts as an admission until another order gives it a place.
  attendance: `
    , ${judged},
      scanned AS (
        SELECT event_id, count(*) FILTER (is_arrival) AS entries, count(objection) AS exceptions
        FROM judged GROUP BY event_id),
      bought AS (
        SELECT event_id, order_id, sum(quantity) AS kept FROM ever SEMI JOIN scanned USING (event_id) GROUP BY ALL),
      seen AS (
        SELECT event_id, order_id, count(DISTINCT ticket) AS seen FROM judged
        WHERE is_arrival AND NOT is_gone GROUP BY ALL),
      blanks AS (
        SELECT events.event_id, coalesce(bought.order_id, orders.order_id) AS order_id, 1 AS blank, is_blank_in_use
        FROM orders JOIN events ON events.event_id = blank_of
          LEFT JOIN bought ON bought.event_id = blank_of AND bought.order_id = rebooked_in
        WHERE coalesce(blank_day, events.day) = events.day),
      guests AS (
        FROM bought
        UNION ALL SELECT blanks.event_id, order_id, sum(quantity) FROM blanks JOIN goods USING (order_id) GROUP BY ALL),
      heads AS (
        SELECT event_id, sum(kept) AS kept, sum(least(kept, coalesce(blank, seen.seen, 0))) AS came
        FROM guests LEFT JOIN seen USING (event_id, order_id) LEFT JOIN blanks USING (event_id, order_id)
        GROUP BY event_id),
      unscanned AS (
        SELECT event_id, count(*) AS unscanned
        FROM blanks ANTI JOIN (FROM judged WHERE is_arrival) USING (event_id, order_id)
        WHERE is_blank_in_use GROUP BY event_id)
    SELECT event_id, name, starts_at, coalesce(kept, 0), coalesce(came, 0),
      CASE WHEN starts_at <= $now::TIMESTAMP THEN coalesce(kept - came, 0) END,
      came / nullif(kept, 0), entries + coalesce(unscanned, 0), exceptions
    FROM chosen_events JOIN scanned USING (event_id) LEFT JOIN heads USING (event_id)
      LEFT JOIN unscanned USING (event_id)
    ORDER BY starts_at DESC, name, event_id`,
  'door-exceptions': `
    , ${judged}
    SELECT coalesce(orders.order_id, strays.order_id), coalesce(orders.number, stray_number), chosen_events.name, judged.happened_at,
      CASE WHEN objection = 'already-in' THEN 'in-twice' WHEN objection LIKE '%-since' THEN objection
        WHEN objection IN ('refunded', 'replaced', 'unpaid') THEN 'ticket-' || objection
        WHEN objection = 'other-door' THEN 'at-another-door'
        WHEN objection = 'other-performance' THEN 'another-performance' ELSE 'no-valid-ticket' END,
      door, coalesce(terminals.name, judged.terminal_id), coalesce(people.name, usher), event_id, starts_at
    FROM judged JOIN chosen_events USING (event_id) LEFT JOIN orders ON orders.order_id = judged.order_id
      LEFT JOIN orders AS strays ON strays.number = stray_number
      LEFT JOIN terminals ON terminals.terminal_id = judged.terminal_id LEFT JOIN people ON username = usher
    WHERE objection IS NOT NULL ORDER BY judged.happened_at DESC, entry_key`,
}
