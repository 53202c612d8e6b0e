import { saleRanges } from '#shared/events/sale-ranges'
import type { ReportFilter } from '#shared/reports/contract'
import type { BlockWhy } from '#shared/selling/block'
import { type EventScope, oneEvent } from './event-scope'
import { inStretch, unpricedOf } from './run-places'

/** The label of each kind of block in the reports. */
const heldFor: Record<BlockWhy['kind'], string> = {
  house: 'house',
  kill: 'not for sale',
  press: 'press',
  companion: 'companions',
  technical: 'technical',
  artist: 'artists',
  access: 'access',
  group: 'groups',
  quota: 'other sellers',
  withdrawn: 'withdrawn',
  other: 'Other',
}
export const heldForInWords = `coalesce(MAP {${Object.entries(heldFor)
  .map(([kind, words]) => `'${kind}': '${words}'`)
  .join(', ')}}[kind], kind)`

const isTechnical = "kind IN ('technical', 'kill')"

/** A technical hold reduces the capacity instead of counting as held. `usable_areas` has the reduced capacities. */
export const usableAreas = `
  unusable AS NOT MATERIALIZED (FROM blocks WHERE ${isTechnical}),
  held_places AS NOT MATERIALIZED (FROM blocks WHERE NOT ${isTechnical}),
  usable_areas AS NOT MATERIALIZED (${lessUnusable('areas', 'unusable')})`

function lessUnusable(areas: string, unusable: string): string {
  return `
    SELECT event_id, area_id, name, capacity - coalesce(gone, 0) AS capacity FROM ${areas}
      LEFT JOIN (SELECT event_id, area_id, count(*) AS gone FROM ${unusable} GROUP BY ALL) USING (event_id, area_id)`
}

const rangeOfDays = `CASE ${saleRanges
  .map(({ leastDays }, range) => `WHEN days >= ${leastDays} THEN ${range}`)
  .join(' ')} END`

/**
 * The currently sold places of the events, each with its latest sale. A returned place counts as unsold. `range` is the
 * index of a range in shared/events/sale-ranges.
 */
const soldPlaces = ({ isChosen }: EventScope) => `
  last_sales AS (
    SELECT event_id, area_id, slot, max(happened_at) FILTER (quantity > 0) AS sold_at,
      max_by(paid_minor, happened_at) FILTER (quantity > 0) AS paid_minor, max(day) FILTER (quantity > 0) AS sold_on
    FROM tickets WHERE ${isChosen} GROUP BY event_id, area_id, slot HAVING sum(quantity) > 0),
  sold_places AS (
    SELECT last_sales.*, greatest(0, day - sold_on) AS days, ${rangeOfDays} AS range
    FROM last_sales LEFT JOIN events USING (event_id))`

/** `lost` counts the extra places that an area loses to wheelchair spaces. A space counts as one place but can use two seats. */
const lostToWheelchairs = `
  spots AS (SELECT event_id, area_id, slot, wheelchair_slot FROM areas JOIN replaced_seats USING (section_id)),
  taken AS (
    SELECT event_id, area_id, slot FROM tickets SEMI JOIN spots USING (event_id, area_id)
    GROUP BY ALL HAVING sum(quantity) > 0
    UNION SELECT event_id, area_id, slot FROM reservations
    UNION SELECT event_id, area_id, slot FROM blocks),
  spots_in_use AS (
    SELECT * FROM spots
      SEMI JOIN (SELECT event_id, area_id, slot AS wheelchair_slot FROM taken) USING (event_id, area_id, wheelchair_slot)),
  lost_slots AS (
    SELECT event_id, area_id, slot, 1 AS lost FROM spots_in_use ANTI JOIN taken USING (event_id, area_id, slot)
    UNION SELECT event_id, area_id, wheelchair_slot, -1 FROM spots_in_use),
  lost_places AS (SELECT event_id, area_id, sum(lost) AS lost FROM lost_slots GROUP BY ALL)`

/**
 * The unclaimed places of `events` that are not available. For each area, `unpriced` counts those that no ticket type
 * covers. `access_left` lists the access seats among the rest.
 */
const unavailablePlaces = (events: string) => `
  ${lostToWheelchairs},
  used AS NOT MATERIALIZED (
    SELECT event_id, area_id, slot, quantity FROM tickets
    UNION ALL SELECT event_id, area_id, slot, 1 FROM reservations
    UNION ALL SELECT event_id, area_id, slot, 1 FROM blocks
    UNION ALL FROM lost_slots),
  stretches AS MATERIALIZED (${unpricedOf(events)}),
  unpriced_places AS (
    SELECT event_id, area_id, sum(capacity) AS unpriced
    FROM (
      SELECT event_id, area_id, capacity FROM stretches
      UNION ALL SELECT event_id, area_id, -quantity FROM used SEMI JOIN stretches ON ${inStretch('used')})
    GROUP BY ALL),
  access_seats AS MATERIALIZED (
    SELECT event_id, area_id, unnest(range(first_slot, last_slot + 1)) AS slot
    FROM areas SEMI JOIN ${events} USING (event_id) JOIN zones USING (section_key)
      ANTI JOIN stretches USING (event_id, area_id, zone)
    WHERE is_access),
  access_left AS (
    FROM access_seats ANTI JOIN (
      SELECT event_id, area_id, slot FROM used SEMI JOIN access_seats USING (event_id, area_id, slot)
      GROUP BY ALL HAVING sum(quantity) > 0) USING (event_id, area_id, slot))`

/** The selected events that are upcoming and not cancelled. */
export const ahead = `ahead AS (FROM chosen_events WHERE starts_at >= $now::TIMESTAMP AND status <> 'cancelled')`

/** The column `left`, which includes access seats. */
const left = `
  capacity - coalesce(sold, 0) - coalesce(reserved, 0) - coalesce(held, 0) - coalesce(lost, 0) - coalesce(unpriced, 0)`

/** The columns `unpriced`, `available` and `access`. */
const availability = `coalesce(unpriced, 0), ${left} - coalesce(access, 0), coalesce(access, 0)`

/** The places that a report counts. `parts` defines the areas and their capacities; `among` filters a table of slots. */
interface OccupancyQueryParts {
  parts: string
  among(table: string): string
}

const everyPlace: OccupancyQueryParts = { parts: 'parts AS (FROM areas)', among: table => table }

/** The places covered by the ticket types named `$ticket`. A place counts as taken regardless of which type it was sold as. */
const placesOfTicket: OccupancyQueryParts = {
  parts: `
    named AS (
      SELECT DISTINCT event_id, area_id, zone FROM offers JOIN ticket_types USING (type_key) SEMI JOIN ahead USING (event_id)
      WHERE lower(name) = lower($ticket)),
    runs AS (
      SELECT event_id, area_id, name, 0 AS first_slot, 999999 AS last_slot, capacity FROM areas JOIN named USING (event_id, area_id)
      UNION ALL SELECT event_id, areas.area_id, name, first_slot, last_slot, zones.capacity
      FROM areas JOIN zones USING (section_key) JOIN named USING (event_id, zone)),
    parts AS (SELECT event_id, area_id, name, sum(capacity) AS capacity FROM runs GROUP BY ALL)`,
  among: table => `(
    SELECT own.* FROM ${table} AS own SEMI JOIN runs
      ON runs.event_id = own.event_id AND runs.area_id = own.area_id AND slot BETWEEN first_slot AND last_slot)`,
}

const byRange = saleRanges.map((_, range) => `count(*) FILTER (range = ${range}) AS range_${range}`)
const ofRange = saleRanges.map((_, range) => `coalesce(range_${range}, 0)`)

export const seatsQuery = (scope: EventScope) => `
    , ${soldPlaces(scope)}, ${unavailablePlaces('chosen_events')},
      in_area AS (SELECT event_id, area_id, count(*) AS sold, ${byRange.join(', ')} FROM sold_places GROUP BY ALL),
      kept AS (SELECT event_id, area_id, count(*) AS reserved FROM reservations WHERE ${scope.isChosen} GROUP BY ALL),
      held AS (SELECT event_id, area_id, count(*) AS held FROM held_places WHERE ${scope.isChosen} GROUP BY ALL),
      access AS (SELECT event_id, area_id, count(*) AS access FROM access_left GROUP BY ALL)
    SELECT area_id, name, capacity, coalesce(sold, 0), ${ofRange.join(', ')}, coalesce(reserved, 0),
      coalesce(held, 0), ${left}, ${availability} ${scope.eventColumn('event_id')}
    FROM usable_areas LEFT JOIN in_area USING (event_id, area_id) LEFT JOIN kept USING (event_id, area_id)
      LEFT JOIN held USING (event_id, area_id) LEFT JOIN lost_places USING (event_id, area_id)
      LEFT JOIN unpriced_places USING (event_id, area_id) LEFT JOIN access USING (event_id, area_id)
    WHERE ${scope.isChosen} ORDER BY name, area_id`

/** Queries for the reports on individual places and on areas of the auditorium; see queries.ts. */
export const occupancyQueries = {
  occupancy: `
    , held AS (SELECT event_id, count(*) AS held FROM held_places GROUP BY event_id),
      reserved AS (SELECT event_id, count(*) AS reserved FROM reservations GROUP BY event_id),
      ${ahead}, ${unavailablePlaces('ahead')},
      unpriced_in_all AS (SELECT event_id, sum(unpriced) AS unpriced FROM unpriced_places GROUP BY event_id),
      lost_in_all AS (SELECT event_id, sum(lost) AS lost FROM lost_places GROUP BY event_id),
      access AS (SELECT event_id, count(*) AS access FROM access_left GROUP BY event_id)
    SELECT event_id, name, starts_at, capacity, coalesce(sold, 0), coalesce(reserved, 0), coalesce(held, 0), ${left},
      coalesce(sold, 0) / nullif(capacity, 0), ${availability}
    FROM ahead JOIN house USING (event_id) LEFT JOIN sold USING (event_id) LEFT JOIN held USING (event_id)
      LEFT JOIN reserved USING (event_id) LEFT JOIN lost_in_all USING (event_id) LEFT JOIN unpriced_in_all USING (event_id)
      LEFT JOIN access USING (event_id)
    ORDER BY starts_at, name, event_id`,
  seats: seatsQuery(oneEvent),
  'seats-packed': `
    , ${soldPlaces(oneEvent)}
    SELECT area_id, 'sold', json_group_array(slot), json_group_array(range), json_group_array(epoch(sold_at)::BIGINT),
      json_group_array(paid_minor)
    FROM sold_places GROUP BY area_id
    UNION ALL SELECT area_id, 'reserved', json_group_array(slot), '[]', '[]', '[]'
    FROM reservations WHERE event_id = $eventId GROUP BY area_id
    UNION ALL SELECT area_id, ${heldForInWords}, json_group_array(slot), '[]', '[]', '[]'
    FROM blocks WHERE event_id = $eventId GROUP BY ALL
    ORDER BY 1, 2`,
  stock({ ticket }: ReportFilter) {
    const { parts, among } = ticket === undefined ? everyPlace : placesOfTicket
    return `
    , ${ahead}, ${unavailablePlaces('ahead')}, ${parts},
      in_area AS (
        SELECT event_id, area_id, sum(quantity) AS sold FROM ${among('tickets')} SEMI JOIN ahead USING (event_id) GROUP BY ALL),
      kept AS (SELECT event_id, area_id, count(*) AS reserved FROM ${among('reservations')} GROUP BY ALL),
      access AS (SELECT event_id, area_id, count(*) AS access FROM ${among('access_left')} GROUP BY ALL),
      lost_in_part AS (SELECT event_id, area_id, sum(lost) AS lost FROM ${among('lost_slots')} GROUP BY ALL),
      held AS (
        SELECT event_id, area_id, sum(places) AS held, string_agg(places || ' ' || what, ', ' ORDER BY places DESC, what) AS what
        FROM (SELECT event_id, area_id, ${heldForInWords} AS what, count(*) AS places FROM ${among('held_places')} GROUP BY ALL)
        GROUP BY event_id, area_id)
    SELECT event_id, ahead.name, starts_at, parts.name, capacity, coalesce(sold, 0), coalesce(reserved, 0),
      coalesce(held, 0), what, ${left}, ${availability}
    FROM ahead JOIN (${lessUnusable('parts', among('unusable'))}) AS parts USING (event_id) LEFT JOIN in_area USING (event_id, area_id)
      LEFT JOIN kept USING (event_id, area_id) LEFT JOIN held USING (event_id, area_id)
      LEFT JOIN lost_in_part USING (event_id, area_id) LEFT JOIN access USING (event_id, area_id)
      LEFT JOIN (FROM unpriced_places WHERE ${ticket === undefined}) USING (event_id, area_id)
    ORDER BY starts_at, ahead.name, event_id, parts.name, area_id`
  },
}
