import type { Place } from '#shared/domain/order'

/** Identifies a ticket in an order: no two kept tickets have the same place. */
export const ticketKey = ({ eventId, areaId, slot }: Place) => `${eventId}:${areaId}:${slot}`
