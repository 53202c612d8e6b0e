import { strToU8, zipSync } from 'fflate'
import type { Entries } from '../entries'
import type { VenueTerms } from '../venue-terms'
import { csvOf } from './write'

/** A ZIP archive with a CSV file for each kind. */
export const archiveOf = (all: readonly Entries[], venue: VenueTerms) =>
  zipSync(Object.fromEntries(all.map(list => [`${list.kind}.csv`, strToU8(csvOf(list, venue))])))
