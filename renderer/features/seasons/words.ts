import type { EventSummary } from '#shared/events/contract'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../stores/events'
import { performanceName } from '../../ui/dates'
import { seasonsText } from '../../ui/text/later'

/** How many of a package's dates are not cancelled. */
export const datesLeft = ({ eventIds }: Package, { byId } = useEvents.getState()): number =>
  eventIds.filter(eventId => byId.get(eventId)?.status !== 'cancelled').length

/** `6 dates`, or `any 3 of 8 dates` */
export const datesText = (pack: Package): string =>
  pack.choose
    ? seasonsText.any(pack.choose, Math.max(pack.choose, datesLeft(pack)))
    : seasonsText.fixed(pack.eventIds.length)

export const dateName = ({ name, start }: EventSummary, timeZone: string): string =>
  performanceName({ eventName: name, eventStart: start }, timeZone)
