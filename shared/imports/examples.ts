/* TickETCD's four sample queries, in SQL on the reporting copy. The query window and `cli query` share them. */

const has = (column: string, field: string) => `contains(lower(${column}), lower(asked.${field}))`

const examples = {
  purchases: {
    fields: ['person'],
    sql: `SELECT people.name AS person, happened_at AS bought, event, ticket,
  sum(quantity) AS tickets, sum(paid_minor) AS paid, currency
FROM asked, sales JOIN people ON people.username = customer
WHERE ${has('people.name', 'person')}
  OR lower(asked.person) IN (lower(customer), lower(email), lower(imported_as))
GROUP BY people.name, bought, event, ticket, currency, order_id
ORDER BY person, bought, ticket`,
  },
  revenue: {
    fields: [],
    sql: `SELECT event_type AS type, sum(quantity) AS tickets,
  sum(paid_minor + due_minor) AS revenue, currency
FROM sales
GROUP BY ALL
ORDER BY revenue DESC, type`,
  },
  /** Queries are read-only, so this covers only the lookup part of a purchase. */
  buy: {
    fields: ['event'],
    sql: `SELECT events.name AS event, starts_at, areas.name AS part,
  (SELECT min(first_price_minor) FROM ticket_types JOIN offers USING (type_key)
    WHERE event_id = events.event_id AND (area_id = areas.area_id
      OR zone IN (SELECT zone FROM zones WHERE section_key = areas.section_key))) AS price,
  currency, capacity - coalesce(taken, 0) AS free
FROM asked, events JOIN areas USING (event_id) LEFT JOIN (
  SELECT event_id, area_id, sum(quantity) AS taken FROM (
    SELECT event_id, area_id, quantity FROM tickets
    UNION ALL SELECT event_id, area_id, 1 FROM reservations
    UNION ALL SELECT event_id, area_id, 1 FROM blocks)
  GROUP BY ALL) USING (event_id, area_id)
WHERE status = 'on-sale' AND epoch(starts_at) > epoch_ms(now()) / 1000
  AND (${has('events.name', 'event')} OR event_id = asked.event)
ORDER BY starts_at, event, part`,
  },
  search: {
    fields: ['text', 'type', 'location'],
    sql: `SELECT name AS event, events.type, events.location, starts_at
FROM asked, events
WHERE ${has('name', 'text')}
  AND ${has('events.type', 'type')}
  AND ${has('events.location', 'location')}
ORDER BY starts_at, event`,
  },
}

export type ExampleName = keyof typeof examples
export const exampleNames = Object.keys(examples) as ExampleName[]

export const fieldsOf = (name: ExampleName): readonly string[] => examples[name].fields

/** The first line holds the parameters, so that users can fill them in. An empty field matches everything. */
export function exampleSql(name: ExampleName, asked: Record<string, string> = {}): string {
  const fields = fieldsOf(name).map(field => `'${(asked[field] ?? '').replaceAll("'", "''")}' AS ${field}`)
  return `${fields.length > 0 ? `WITH asked AS (SELECT ${fields.join(', ')})\n` : ''}${examples[name].sql}`
}
