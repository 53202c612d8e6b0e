import { joined } from '../../../base/folded'
import type { VenueArea, VenueTerms } from '../../venue-terms'
import type { Row } from '../row'
import { labelKey } from './seats'

/* A row without seat numbers may still say where its guests want to sit. */

const saysNothing =
  /^(|any(where|seats?)?|tb[ac]|ga|generaladmission|unreserved|unallocated|na|none|freieplatzwahl)$/

/** What the row says beyond the name of an area. The order keeps it, because the till may not heed it. */
export const requestIn = (row: Row<'tickets'>, areas: readonly VenueArea[]): string =>
  [...row.headed('row'), ...row.headed('seat')]
    .filter(
      ({ cell }) => !saysNothing.test(joined(cell)) && areas.every(area => joined(area.name) !== joined(cell)),
    )
    .map(({ heading, cell }) => `${heading}: ${cell}`)
    .join(', ')

/** The seats of the row that it names, if only one of these areas has such a row. */
export function rowWished(row: Row<'tickets'>, areas: readonly VenueArea[], { sections }: VenueTerms) {
  const label =
    row.text('row') ??
    /^(?!.*\b(?:not?|but|behind|front of|near)\b).*\b(?:row|reihe) (\p{L}{1,2})$/iu.exec(
      row.text('seat') ?? '',
    )?.[1]
  const [found, other] = areas.flatMap(({ areaId, sectionId = '' }) =>
    (sections[sectionId] ?? [])
      .filter(row => label && labelKey(row.label) === labelKey(label))
      .map(({ seats }) => ({ areaId, among: seats.map(seat => seat.slot) })),
  )
  return other ? undefined : found
}

/** In a row that speaks of a wheelchair, the first ticket needs such a place, and the second the seat beside it. */
export function needsOf(row: Row<'tickets'>, n: number) {
  const said = [...row.all('seat'), ...row.all('priceName'), ...row.all('area')].join()
  if (!/wheel ?chair|rollstuhl/i.test(said)) return undefined
  const isOnlyCarer = /^\W*(carer|companion|begleit)|chair (carer|companion)$/i.test(
    row.text('priceName') ?? '',
  )
  return (['wheelchair', 'companion'] as const)[isOnlyCarer ? n + 1 : n]
}
