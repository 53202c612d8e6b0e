import { noZone } from '#shared/reports/run-reports'

/** Whether an event's places are, or were, on sale. */
export const isPlayed = "status NOT IN ('cancelled', 'draft')"

/** Why an event is not on sale. Once the event has started, the `closed` status is no longer reported. */
export const dateStatus = `
    CASE WHEN NOT ${isPlayed} OR (status = 'closed' AND starts_at >= $now::TIMESTAMP) THEN 'date-' || status END`

/** The slot ranges that no ticket type covers, for the events in the `events` table. */
export const unpricedOf = (events: string) => `
    WITH offered AS (SELECT event_id, area_id, zone FROM ticket_types JOIN offers USING (type_key))
    SELECT event_id, area_id, coalesce(first_slot, 0) AS first_slot, coalesce(last_slot, 999999) AS last_slot,
      coalesce(zones.capacity, own.capacity) AS capacity, zone
    FROM (FROM areas SEMI JOIN ${events} USING (event_id) ANTI JOIN offered USING (event_id, area_id)) AS own
      LEFT JOIN zones USING (section_key) ANTI JOIN offered USING (event_id, zone)`

/**
 * The places of the events in the `events` table, as slot ranges with a zone and that zone's top price. As at the
 * counter, seats are named after the first ticket type that covers them. Each standing area is its own zone.
 */
export const stretchesOf = (events: string) => `
    WITH own_areas AS (FROM areas SEMI JOIN ${events} USING (event_id)),
      offered AS (
        SELECT event_id, area_id, zone, min_by(name, (rank, name)) AS name, max(top_price_minor) AS top_price
        FROM ticket_types JOIN offers USING (type_key) SEMI JOIN ${events} USING (event_id) GROUP BY ALL)
    SELECT event_id, own_areas.area_id, first_slot, last_slot, zones.capacity, coalesce(offered.name, '${noZone}') AS zone, top_price
    FROM own_areas JOIN zones USING (section_key) LEFT JOIN offered USING (event_id, zone)
    UNION ALL SELECT event_id, area_id, 0, 999999, capacity, own_areas.name, top_price
    FROM own_areas LEFT JOIN offered USING (event_id, area_id) WHERE section_key IS NULL`

/** Joins a table of slots to `stretches`. */
export const inStretch = (table: string) => `
    stretches.event_id = ${table}.event_id AND stretches.area_id = ${table}.area_id
      AND ${table}.slot BETWEEN first_slot AND last_slot`

/** The seated events that are neither cancelled nor drafts. Events with the same sections share a `plan`. */
export const plansOf = (events: string) => `
    SELECT event_id, starts_at, string_agg(area_id || ':' || section_key, ' ' ORDER BY area_id) AS plan
    FROM ${events} JOIN areas USING (event_id) WHERE section_key IS NOT NULL AND ${isPlayed} GROUP BY ALL`

const ofProduction = '(FROM events WHERE production_id = coalesce($productionId, production_id))'

/** The SQL conditions on tickets that find the orders behind a figure in a per-production report. */
export const runConditions = {
  zone: `$zone = coalesce(
    (SELECT any_value(zone) FROM (${stretchesOf(ofProduction)}) AS stretches WHERE ${inStretch('tickets')}), '${noZone}')`,
  priceName: 'price_name = $priceName',
  playsOn: 'event_id IN (SELECT event_id FROM events WHERE weekday = $playsOn)',
  seat: `area_id = split_part($seat, ':', 2) AND slot::VARCHAR = split_part($seat, ':', 3) AND event_id IN (
    SELECT event_id FROM (${plansOf(ofProduction)})
    QUALIFY bool_or(event_id = split_part($seat, ':', 1)) OVER (PARTITION BY plan))`,
}

/** The SQL equivalent of `usualName`, over a production's dates. */
export const usualName = 'mode(name ORDER BY starts_at DESC)'
