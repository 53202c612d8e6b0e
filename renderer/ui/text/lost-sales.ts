import type { LostSale } from '#shared/backups/lost-sale'
import { named, placeText } from '.'

/** The places of a lost sale: `2 × Night Freight, Floor; The Salt Road, Row E, seat 12 and 30 more`. */
export function lostPlaces({ places, tickets }: Pick<LostSale, 'places' | 'tickets'>): string {
  const times = new Map<string, number>()
  for (const place of places.map(named)) times.set(place, (times.get(place) ?? 0) + 1)
  const list = [...times].map(([place, n]) => (n > 1 ? `${n} × ${place}` : place)).join('; ')
  return tickets > places.length ? placeText.andMore(list, tickets - places.length) : list
}

export { tillName } from '#shared/backups/awaited'
