import type { Event } from './event'

/**
 * The id of a performance's production. An event that names none is a production of one date. Names decide nothing,
 * because a house plays *Cinderella* more than once.
 */
export const productionOf = ({ productionId, eventId }: Pick<Event, 'eventId' | 'productionId'>): string =>
  productionId ?? eventId
