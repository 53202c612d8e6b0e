import { joined } from '../../../base/folded'
import type { VenueArea, VenueTerms } from '../../venue-terms'
import type { Row } from '../row'
import { labelKey } from './seats'

/* A row without seat numbers may still include a seating request. */

const saysNothing =
  /^(|any(where|seats?)?|tb[ac]|ga|generaladmission|unreserved|unallocated|na|none|freieplatzwahl)$/

/** Any seating request beyond the area name. It is saved with the order because the till may not honour it. */
export const requestIn = (row: Row<'tickets'>, areas: readonly VenueArea[]): string =>
  [...row.headed('row'), ...row.headed('seat')]
    .filter(
      ({ cell }) =>
        !saysNothing.test(joined(cell)) && areas.every(area => joined(area.name) !== joined(cell)),
    )
    .map(({ heading, cell }) => `${heading}: ${cell}`)
    .join(', ')

/** The seats in the requested row, if exactly one of these areas has that row. */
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

/** If a row mentions a wheelchair, its first ticket needs a wheelchair space and its second needs the companion seat. */
export function needsOf(row: Row<'tickets'>, n: number) {
  const said = [...row.all('seat'), ...row.all('priceName'), ...row.all('area')].join()
  if (!/wheel ?chair|rollstuhl/i.test(said)) return undefined
  const isOnlyCarer = /^\W*(carer|companion|begleit)|chair (carer|companion)$/i.test(
    row.text('priceName') ?? '',
  )
  return (['wheelchair', 'companion'] as const)[isOnlyCarer ? n + 1 : n]
}
