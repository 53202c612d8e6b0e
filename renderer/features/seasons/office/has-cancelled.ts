import { datesIn, type Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { datesLeft } from '../words'

/** Gives the test of whether a package cannot be sold, because a date that it needs is cancelled. */
export function useHasCancelled(): (pack: Package) => boolean {
  const events = useEvents()
  return pack => datesLeft(pack, events) < datesIn(pack)
}
