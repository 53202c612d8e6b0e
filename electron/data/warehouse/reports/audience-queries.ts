import { audienceReports, type CustomerFilter } from '#shared/reports/audience'
import type { ReportFilter } from '#shared/reports/contract'
import { isAllTime } from './all-time'
import { usualName } from './run-places'
import type { SharedRows } from './shared-rows'

/**
 * `owners` maps each record to the number of its surviving customer, however often it was merged. A visit is a
 * performance that has started, was not cancelled, and for which the customer has kept a ticket in any currency.
 */
const visited = `
    , owners AS MATERIALIZED (
        WITH RECURSIVE linked(customer, person) AS (
          SELECT username, row_number() OVER ()::INTEGER FROM people
          WHERE role = 'customer' AND merged_into IS NULL AND NOT is_erased
          UNION ALL SELECT username, person FROM people JOIN linked ON merged_into = customer)
        -- Without the grouping, the planner expects millions of rows, and joins them the slow way round.
        SELECT username AS customer, min(person) AS person FROM people JOIN linked ON customer = username GROUP BY username),
      nights AS MATERIALIZED (
        SELECT event_id, production_id, day, starts_at <= $now::TIMESTAMP AS has_begun,
          row_number() OVER (ORDER BY starts_at, event_id)::INTEGER AS night
        FROM events WHERE status <> 'cancelled'),
      booked AS MATERIALIZED (
        SELECT DISTINCT person, night
        FROM (
          SELECT customer, night FROM tickets JOIN nights USING (event_id)
          WHERE customer IS NOT NULL GROUP BY ALL HAVING sum(quantity) > 0
        ) JOIN owners USING (customer)),
      visited AS (
        SELECT person, count(*) FILTER (has_begun) AS visits, min(night) FILTER (has_begun) AS first_night,
          min(day) FILTER (has_begun) AS first_visit, max(day) FILTER (has_begun) AS last_visit,
          NOT bool_and(has_begun) AS is_coming
        FROM booked JOIN nights USING (night) GROUP BY person)`

const agreesTo = (purpose: string) => `list_contains(string_split(agrees_to, ' '), ${purpose})`
const monthsAgo = (months: string) => `$now::TIMESTAMP::DATE - to_months(${months}::INTEGER)`

const conditions: Record<keyof CustomerFilter, string> = {
  consent: agreesTo('$consent'),
  leastSpentMinor: 'spent >= $leastSpentMinor',
  leastVisits: 'visits >= $leastVisits',
  mostVisits: 'coalesce(visits, 0) <= $mostVisits',
  withinMonths: `last_visit >= ${monthsAgo('$withinMonths')}`,
  awayMonths: `last_visit < ${monthsAgo('$awayMonths')} AND NOT is_coming`,
  visit: 'first_night IN (SELECT night FROM nights SEMI JOIN chosen_events USING (event_id))',
}

/** Lists all customers or, if a period or production is selected, only those with matching tickets. */
function listed(filter: ReportFilter): string {
  const { productionId, eventId, eventType } = filter
  const asked = Object.entries(conditions).flatMap(([part, condition]) =>
    filter[part as keyof CustomerFilter] === undefined ? [] : [condition],
  )
  if (!isAllTime(filter) || productionId || eventId || eventType) asked.push('quantity > 0')
  return `${visited},
      bought AS (
        SELECT person, sum(quantity) AS quantity, sum(spent) AS spent
        FROM (
          SELECT customer, sum(quantity) AS quantity, sum(paid_minor + due_minor) AS spent
          FROM chosen WHERE customer IS NOT NULL GROUP BY customer
        ) JOIN owners USING (customer) GROUP BY person),
      listed AS (
        SELECT username, name, first_visit, last_visit, coalesce(visits, 0) AS visits, coalesce(quantity, 0), coalesce(spent, 0) AS spent,
          ${filter.consent ? 'true' : agreesTo("'newsletter'")} AS agrees
        FROM owners JOIN people ON username = customer LEFT JOIN bought USING (person) LEFT JOIN visited USING (person)
        WHERE ${['merged_into IS NULL', ...asked].join(' AND ')})`
}

/** Each row of `customers`, followed by the row of `audience`. A page that shows both reports runs this query only once. */
const listedWithSums = (filter: ReportFilter) => `${listed(filter)}
    SELECT * EXCLUDE (agrees), count(*) OVER (), count_if(visits = 1) OVER ()::INTEGER, count_if(visits > 1) OVER ()::INTEGER,
      sum(spent) OVER ()::BIGINT, count_if(agrees) OVER ()::INTEGER
    FROM listed ORDER BY spent DESC, name, username`

const sumsAt = Object.keys(audienceReports.customers).length

export const sharedAudienceRows: SharedRows = {
  audience: found => ({
    rows: [found.rows(1)[0]?.slice(sumsAt) ?? Object.keys(audienceReports.audience).map(() => 0)],
  }),
}

/** The queries for the audience reports. See queries.ts. */
export const audienceQueries = {
  customers: listedWithSums,
  audience: listedWithSums,
  'first-visits': `${visited}
    SELECT production_id, title, day, came, newcomers, newcomers / came, returned
    FROM (
      SELECT min(night) AS night, list_unique(list(person)) AS came, count_if(night = first_night) AS newcomers,
        count_if(night = first_night AND visits > 1) AS returned
      FROM booked JOIN (FROM nights SEMI JOIN chosen_events USING (event_id)) USING (night) JOIN visited USING (person)
      WHERE has_begun GROUP BY production_id
    ) JOIN nights USING (night)
      JOIN (SELECT production_id, ${usualName} AS title FROM events GROUP BY production_id) USING (production_id)
    ORDER BY night DESC`,
}
