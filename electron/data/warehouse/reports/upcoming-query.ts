import { upcomingDays } from '#shared/reports/run-reports'
import { isPlayed } from './run-places'

/**
 * The query for the `upcoming` report (see queries.ts). A production's nth performance is compared with the nth
 * performance of the earlier production, or its last if it had fewer, the same number of days ahead. Comparing it with the
 * whole run would make the later dates of every run look behind.
 */
export const upcomingQuery = `
    , playing AS (
        SELECT *, row_number() OVER (run ORDER BY starts_at, event_id) AS night, count(*) OVER run AS nights
        FROM events LEFT JOIN house USING (event_id) WHERE ${isPlayed} WINDOW run AS (PARTITION BY production_id)),
      coming AS (
        SELECT *, day - $today::DATE AS days, ($against::JSON::MAP(VARCHAR, VARCHAR))[production_id] AS other_id
        FROM playing SEMI JOIN chosen_events USING (event_id)
        WHERE starts_at >= $now::TIMESTAMP AND day < $today::DATE + ${upcomingDays} AND currency = $currency),
      so_far AS (
        SELECT event_id, coalesce(sum(quantity), 0) / nullif(capacity, 0) AS share,
          coalesce(sum(paid_minor) - sum(refunded_minor), 0) AS gross
        FROM coming LEFT JOIN tickets USING (event_id) GROUP BY event_id, capacity),
      compared AS (
        SELECT coming.event_id, other.name AS other_name,
          coalesce(sum(quantity) FILTER (other.day - tickets.day >= days), 0) / nullif(other.capacity, 0) AS other_share
        FROM coming
          JOIN playing AS other ON other.production_id = coming.other_id AND other.night = least(coming.night, other.nights)
          LEFT JOIN tickets ON tickets.event_id = other.event_id
        -- A later performance has not yet come as close to its date.
        WHERE other.day <= coming.day
        GROUP BY coming.event_id, other.name, other.capacity)
    SELECT event_id, production_id, name, starts_at, days, share, gross, other_name, other_share,
      round(round(share, 2) - round(other_share, 2), 2) AS gap
    FROM coming JOIN so_far USING (event_id) LEFT JOIN compared USING (event_id)
    ORDER BY gap NULLS LAST, share NULLS LAST, starts_at, event_id`
