import { strToU8, zipSync } from 'fflate'
import type { ImportEntries } from '../entries'
import type { VenueTerms } from '../venue-terms'
import { csvOf } from './write'

/** A ZIP archive with a CSV file for each kind. */
export const archiveOf = (all: readonly ImportEntries[], venue: VenueTerms) =>
  zipSync(Object.fromEntries(all.map(list => [`${list.kind}.csv`, strToU8(csvOf(list, venue))])))
