import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'

/** Gives the test of whether a package cannot be sold, because it has a cancelled date. */
export function useHasCancelled(): (pack: Package) => boolean {
  const byId = useEvents(state => state.byId)
  return ({ eventIds, choose }) =>
    !choose && eventIds.some(eventId => byId.get(eventId)?.status === 'cancelled')
}
