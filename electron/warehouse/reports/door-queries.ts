/** The queries of the reports about the door; see queries.ts. */
export const doorQueries = {
  // Counted order by order, so that a ticket which came and was refunded hides nobody else's absence.
  // A blank ticket gets in without a scan. One without a place is an article, and counts as a guest all the same.
  attendance: `
    , scanned AS (
        SELECT event_id, count(DISTINCT entry_key) AS entries, count(objection) AS exceptions
        FROM passages GROUP BY event_id),
      bought AS (
        SELECT event_id, order_id, sum(quantity) AS kept FROM ever SEMI JOIN scanned USING (event_id) GROUP BY ALL),
      seen AS (
        SELECT event_id, order_id, count(DISTINCT ticket) AS seen FROM passages
        WHERE objection IS DISTINCT FROM 'refunded' GROUP BY ALL),
      blanks AS (SELECT blank_of AS event_id, order_id, 1 AS blank FROM orders WHERE blank_of IS NOT NULL),
      guests AS (
        FROM bought
        UNION ALL SELECT blanks.event_id, order_id, sum(quantity) FROM blanks JOIN goods USING (order_id) GROUP BY ALL),
      heads AS (
        SELECT event_id, sum(kept) AS kept, sum(least(kept, coalesce(blank, seen.seen, 0))) AS came
        FROM guests LEFT JOIN seen USING (event_id, order_id) LEFT JOIN blanks USING (event_id, order_id)
        GROUP BY event_id)
    SELECT event_id, name, starts_at, coalesce(kept, 0), coalesce(came, 0), coalesce(kept - came, 0),
      came / nullif(kept, 0), entries, exceptions
    FROM chosen_events JOIN scanned USING (event_id) LEFT JOIN heads USING (event_id)
    ORDER BY starts_at DESC, name`,
  'door-exceptions': `
    SELECT orders.order_id, orders.number, chosen_events.name, passages.happened_at,
      CASE WHEN objection = 'already-in' THEN 'in-twice'
        WHEN objection IN ('refunded', 'replaced', 'unpaid') THEN 'ticket-' || objection
        WHEN objection = 'other-door' THEN 'at-another-door' ELSE 'no-valid-ticket' END,
      door, coalesce(terminals.name, passages.terminal_id), coalesce(people.name, usher)
    FROM passages JOIN chosen_events USING (event_id) LEFT JOIN orders ON orders.order_id = passages.order_id
      LEFT JOIN terminals ON terminals.terminal_id = passages.terminal_id LEFT JOIN people ON username = usher
    WHERE objection IS NOT NULL ORDER BY passages.happened_at DESC, entry_key`,
}
