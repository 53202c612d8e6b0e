import type { EventSummary } from '#shared/events/contract'
import type { Package } from '#shared/seasons/package'
import { performanceName } from '../../ui/dates'
import { seasonsText } from '../../ui/text/later'

/** `6 dates`, or `any 3 of 8 dates` */
export const datesText = ({ choose, eventIds }: Package): string =>
  choose ? seasonsText.any(choose, eventIds.length) : seasonsText.fixed(eventIds.length)

export const dateName = ({ name, start }: EventSummary, timeZone: string): string =>
  performanceName({ eventName: name, eventStart: start }, timeZone)
