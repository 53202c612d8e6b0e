import type { TicketType } from '#shared/events/event'
import { bestGroups, leftOf } from '#shared/selling/best-available'
import type { PlannedInventory } from '../../stores/inventory'
import { named } from '../../ui/text'
import { availabilityIn } from './area-counts'
import type { TicketOffer } from './offers'
import type { PlaceId } from './places'
import type { TicketRequest } from './requests'
import { seatedParts } from './seat-parts'

/** An alternative to a request that cannot be met. */
export interface Elsewhere extends TicketRequest {
  ticketName: string
  /** The number of places available for this alternative. */
  left: number
  /**
   * `all` offers the whole request elsewhere, `rest` offers only the tickets that the basket is missing, and `fewer`
   * offers fewer tickets.
   */
  is: 'all' | 'rest' | 'fewer'
}

/** With more buttons than this, it is quicker to read the map. */
const mostOffered = 3

/**
 * Finds alternatives to a request:
 * - the whole request, or else the missing part, in another zone;
 * - standing places;
 * - fewer seats in the same zone.
 *
 * Only ticket types that have the requested price types are offered.
 * @param ownPlaces places already in the basket, which count as the request's first tickets
 * @param together offer only zones where the whole party can sit in one part of the hall
 */
export function elsewhere(
  { inventory, offers }: { inventory: PlannedInventory; offers: readonly TicketOffer[] },
  request: TicketRequest,
  ownPlaces: readonly PlaceId[],
  together = false,
): Elsewhere[] {
  const { priceTypes, accessible } = request
  const parts = seatedParts(inventory, ownPlaces)
  const rest = priceTypes.slice(ownPlaces.length)
  const leftOfType = (type: TicketType): number => {
    if (type.sells.by === 'area') return availabilityIn(inventory, [type]).left
    // The customer's own seats can be offered again, so they count here too.
    const kind = accessible > 0 ? 'wheelchairs' : 'seats'
    return [...leftOf(parts, type.sells.zones).values()].reduce((sum, each) => sum + each[kind], 0)
  }
  const onSale = offers
    .filter(({ type, whyNot }) => !whyNot && sellsAll(type, priceTypes))
    .map(({ type }) => ({ type, left: leftOfType(type) }))
  const others = onSale.filter(({ type }) => type.type !== request.ticketType)
  const seated = others.filter(({ type }) => type.sells.by === 'zones')
  const standing = others.filter(({ type, left }) => type.sells.by === 'area' && left >= rest.length)
  const hasRoom = ({ type: { sells } }: { type: TicketType }, count: number, wheelchairs: number) => {
    if (sells.by === 'area') return false
    const [best] = bestGroups(parts, { count, zones: sells.zones, wheelchairs, most: 1 })
    return best !== undefined && (!together || best.patches === 1)
  }

  const whole = seated.filter(other => hasRoom(other, priceTypes.length, accessible))
  const found = [
    ...whole.map(other => ({ ...other, is: 'all' as const, tickets: priceTypes })),
    ...(whole.length > 0 || ownPlaces.length === 0 ? [] : seated)
      .filter(other => hasRoom(other, rest.length, 0))
      .map(other => ({ ...other, is: 'rest' as const, tickets: rest })),
    ...(accessible > 0 ? [] : standing).map(other => ({ ...other, is: 'rest' as const, tickets: rest })),
  ]
  const here = onSale.find(({ type }) => type.type === request.ticketType)
  const most = found.length > 0 ? here : [...onSale].sort((a, b) => b.left - a.left)[0]
  const fewer = [...new Set([here, most])].flatMap(part => {
    const hasMore = part && part.left > ownPlaces.length && part.left < priceTypes.length
    return hasMore && accessible === 0
      ? [{ ...part, is: 'fewer' as const, tickets: priceTypes.slice(0, part.left) }]
      : []
  })
  return [...found.slice(0, mostOffered - fewer.length), ...fewer].map(({ type, left, is, tickets }) => ({
    ticketType: type.type,
    ticketName: named(type.name),
    left,
    is,
    priceTypes: tickets,
    accessible: is === 'all' ? accessible : 0,
  }))
}

const sellsAll = ({ prices }: TicketType, priceTypes: readonly string[]) =>
  priceTypes.every(candidate => prices.some(({ priceType }) => priceType === candidate))
