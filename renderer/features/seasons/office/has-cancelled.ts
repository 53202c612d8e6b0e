import { datesIn, type Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { datesLeft } from '../words'

/** Returns a predicate that is true if a package cannot be sold because one of its required dates is cancelled. */
export function useHasCancelled(): (pack: Package) => boolean {
  const events = useEvents()
  return pack => datesLeft(pack, events) < datesIn(pack)
}
