import { Temporal } from 'temporal-polyfill'
import type { DemoSchedule } from './content'

const weekdays = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const

/** An event's sales end this long after its start (see shared/events/event). */
const stillSoldMinutes = 30

/** Converts the programme's relative times ("the second Thursday, half past seven") into instants. */
export interface Calendar {
  instantOf(when: DemoSchedule): Temporal.Instant
  /** The box office's opening time on the day that is `days` after the first day. `days` can be negative. */
  boxOfficeOpens(days: number): Temporal.Instant
  /** The time when the box office opened `days` days ago, in epoch milliseconds. For 0, this may be in the future. */
  openedDaysAgo(days: number): number
}

/**
 * The programme opens today, or tomorrow if today's last performance can no longer be sold, so that there is always
 * something to sell. Days 0 and 1 are that day and the next. Weekdays are counted from day 2, so performances in one room
 * never clash, whatever day of the week it is today. Local times that are skipped or repeated when the clocks change use
 * Temporal's default resolution.
 */
export function programmeCalendar(options: {
  now: Temporal.Instant
  timeZone: string
  opensAt: string
  whens: readonly DemoSchedule[]
}): Calendar {
  const { now, timeZone, opensAt, whens } = options
  const today = now.toZonedDateTimeISO(timeZone).toPlainDate()
  const local = (day: Temporal.PlainDate, time: string) =>
    day.toZonedDateTime({ timeZone, plainTime: Temporal.PlainTime.from(time) }).toInstant()

  const lastTime = whens
    .flatMap(when => ('day' in when && when.day === 0 ? [when.at] : []))
    .reduce((latest, at) => (at > latest ? at : latest), '00:00')
  const lastSale = local(today, lastTime).add({ minutes: stillSoldMinutes })
  /** The day the programme opens, in the venue's time zone. */
  const firstDay = Temporal.Instant.compare(now, lastSale) < 0 ? today : today.add({ days: 1 })
  const free = firstDay.add({ days: 2 })

  // Cached, because every show requests the same days and time zone conversions are slow.
  const openings = new Map<number, Temporal.Instant>()
  const boxOfficeOpens = (days: number) => {
    const opens = openings.get(days) ?? local(firstDay.add({ days }), opensAt)
    openings.set(days, opens)
    return opens
  }

  return {
    instantOf(when) {
      if ('day' in when) return local(firstDay.add({ days: when.day }), when.at)
      const ahead = (weekdays.indexOf(when.weekday) + 1 - free.dayOfWeek + 7) % 7
      return local(free.add({ days: ahead + 7 * (when.nth - 1) }), when.at)
    },
    boxOfficeOpens,
    openedDaysAgo: days => local(today.subtract({ days }), opensAt).epochMilliseconds,
  }
}
