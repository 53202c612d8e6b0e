import type { Area, TicketType } from './event'

/** Whether a ticket type sells the places of an area, or its seats in `zone`. */
export const isSoldBy = (
  { sells }: Pick<TicketType, 'sells'>,
  { area, zone }: { area: Area; zone?: string | undefined },
): boolean =>
  sells.by === 'area' ? sells.areaId === area.areaId : zone !== undefined && sells.zones.includes(zone)
