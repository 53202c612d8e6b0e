/** A table of ticket type names. An imported ticket for an area without prices is named after its area. */
export const typeNames = `(
  SELECT type_key, event_id, ticket_type, name FROM ticket_types
  UNION ALL SELECT event_id || ':' || area_id, event_id, area_id, name FROM areas
  WHERE event_id || ':' || area_id NOT IN (SELECT type_key FROM ticket_types)) AS type_names`
