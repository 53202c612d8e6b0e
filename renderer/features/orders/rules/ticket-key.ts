import type { Place } from '#shared/orders/order'

/** Identifies a ticket in an order: no two kept tickets have the same place. */
export const ticketKey = ({ eventId, areaId, slot }: Place) => `${eventId}:${areaId}:${slot}`
