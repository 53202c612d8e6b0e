import type { NamedPlace } from '#shared/orders/order'
import { named } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'

/** A place as printed on its ticket: `Stalls, Row F, seat 12, door 2`. */
export function placeWords({
  areaName,
  placeLabel,
  door,
}: Pick<NamedPlace, 'areaName' | 'placeLabel' | 'door'>): string {
  const parts = [named(areaName), placeLabel !== areaName && named(placeLabel), door && ordersText.door(door)]
  return parts.filter(Boolean).join(', ')
}
