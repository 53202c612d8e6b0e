import type { LostSale } from '#shared/backups/lost-sale'
import { shortDay, timeOfDay } from '../dates'
import { named, placeText } from '.'

/** The places of a lost sale, date by date: `Fri 20 Nov 19:30 · 2 × Night Freight, Floor and 30 more`. */
export function lostPlaces(
  { places, starts, tickets }: Pick<LostSale, 'places' | 'starts' | 'tickets'>,
  timeZone: string,
): string {
  const onDate = (start: string) =>
    `${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)} · ${tallied(places.filter((_, n) => starts?.[n] === start))}`
  const list = starts ? [...new Set(starts)].map(onDate).join('; ') : tallied(places)
  return tickets > places.length ? placeText.andMore(list, tickets - places.length) : list
}

function tallied(places: readonly string[]): string {
  const times = new Map<string, number>()
  for (const place of places.map(named)) times.set(place, (times.get(place) ?? 0) + 1)
  return [...times].map(([place, n]) => (n > 1 ? `${n} × ${place}` : place)).join('; ')
}

export { tillName } from '#shared/backups/awaited'
