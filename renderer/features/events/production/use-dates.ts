import { useMemo } from 'react'
import type { Event } from '#shared/events/event'
import type { Scheduled } from '#shared/events/make-events'
import { overlapsOf } from '#shared/events/schedule'
import { isSameName } from '#shared/events/venue-lists'
import { useTimeZone } from '../../../stores/terminal'
import { longDay, venueNow } from '../../../ui/dates'
import { productionText } from '../../../ui/text/later'
import type { EventDraft } from '../draft'
import { withTimesPlaced } from '../loose-times'
import type { EventProblems } from '../problems'
import type { GridDate } from './date-grid'
import { bookingOf, hasStart, kinOf, kinWith } from './placing'
import { datesIn, draftsOn, type EventSeries } from './series'

const text = productionText

interface DatesOptions {
  typed: EventDraft
  /** Undefined for a single date. */
  series: EventSeries | undefined
  schedule: readonly Scheduled[]
  original: Event | undefined
  /** A date that this form has already sent is resent, since the response may have been lost. */
  hasSent(start: string): boolean
}

/** The drafts that the new event form will create: one for each selected date that the production does not already have. */
export function useDates({ typed, series, schedule, original, hasSent }: DatesOptions) {
  const timeZone = useTimeZone()
  const made = useMemo(() => series && datesIn(series, venueNow(), timeZone), [series, timeZone])
  const namesake = kinOf(typed, schedule, original)
  const kin = series?.isApart ? kinWith(undefined, schedule) : namesake
  const isProduction =
    series !== undefined || (original !== undefined && isSameName(original.name, typed.details.name))
  const all = (made ? draftsOn(made.dates, typed, series?.isRolling) : [withTimesPlaced(typed)]).map(
    draft => {
      const local = draft.details.start
      const bookings = bookingOf(draft, timeZone)
      const isThere = isProduction && !hasSent(local) && bookings.some(booking => hasStart(kin, booking))
      return { draft, local, bookings, isThere, isChosen: isThere || !series?.dropped.includes(local) }
    },
  )
  const wanted = all.filter(date => date.isChosen && !date.isThere)
  const fresh = wanted.flatMap(date => date.bookings).filter(booking => !hasStart(kin, booking))
  const others = new Map(overlapsOf(fresh, schedule).map(({ own, other }) => [own.local, other.name]))
  const dates = all.map(({ local, isThere, isChosen }): GridDate => {
    const other = others.get(local)
    const warning = other === undefined ? undefined : text.dates.overlaps(other)
    return { key: local, local, isChosen, warning, fixed: isThere ? text.dates.exists : undefined }
  })
  const none = made ? { pattern: text.problems.noneNew } : { start: text.dates.exists }
  const problems: EventProblems = { ...(all.length > 0 && wanted.length === 0 && none), ...made?.problems }
  return {
    drafts: wanted.map(date => date.draft),
    dates,
    problems,
    summary: Object.values(problems).includes(text.problems.backwards)
      ? text.problems.backwards
      : text.dates.count(wanted.length),
    /** A warning to show while the pattern is being typed. */
    doubt: made?.idleException
      ? text.dates.idleException(longDay(made.idleException, 'UTC'))
      : series?.pattern.trim() && made?.problems.pattern,
    isProduction,
    /** The production that the dates join, if it exists. */
    joins: isProduction ? kin.productionId : undefined,
    earlier: namesake.productionId === undefined ? undefined : namesake.performances.length,
    hasOpening: typed.details.salesFrom !== '' || typed.details.onlineFrom !== '',
  }
}
