import { Refusal } from '#shared/contract/refusals'
import { seatsByArea } from '#shared/halls/place-label'
import type { MoveEffects } from '#shared/moves/contract'
import type { NamedPlace } from '#shared/orders/order'
import { named, placeText } from '../../ui/text'
import { refusalSentence } from '../../ui/text/failures'
import { moveText } from '../../ui/text/later'

/** For longer runs of seats, only the first and last are named. */
const namedAtMost = 6

/** A short description of places: `Stalls, Row F, seats 9, 10 · Row G, seat 1`. The area is omitted if it equals `within`. */
export function seatsText(
  places: readonly NamedPlace[],
  { within, inLines = false }: { within?: string | undefined; inLines?: boolean } = {},
): string {
  const [afterArea, between] = inLines ? ['\n', '\n'] : [', ', ' · ']
  const areas = seatsByArea(places)
  const texts = [...areas].map(([areaName, rows]) => {
    const inRows = [...rows].map(([row, labels]) => placeText.inRow(row, labelsText(labels), labels.length))
    const isImplied = areaName === within && areas.size === 1 && rows.size > 0
    return [isImplied ? '' : named(areaName), inRows.join(between)].filter(Boolean).join(afterArea)
  })
  const doors = [...new Set(places.flatMap(({ door }) => door ?? []))]
  return [...texts, ...doors.map(moveText.door)].join(between)
}

function labelsText(labels: readonly string[]): string {
  const sorted = labels.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  return sorted.length > namedAtMost ? `${sorted[0]} … ${sorted.at(-1)}` : sorted.join(', ')
}

export const obstacleSentence = (obstacle: MoveEffects['obstacles'][number]) =>
  refusalSentence(new Refusal('NOT_MOVED', obstacle))
