import { dayNumber, dayText } from '#shared/base/business-day'
import { type Event, isListed, salesEndMs } from '#shared/events/event'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
/** The morning report is sent this long after the business day begins: at 07:00 in most venues. */
const morningMs = 3 * hourMs
/** The assumed length of a performance that has no end time. */
const performanceMs = 3 * hourMs
/** If no till is running when a performance ends, the report may be sent up to this much later. */
const lateAtMostMs = 7 * dayMs

/** A report for a promoter, covering one business day and either one event or all current ones. */
export interface DuePage {
  mailId: string
  data: { day: string; eventId?: string }
  /** How long the report is still worth sending. */
  goodForMs: number
}

const isOn = ({ status }: Event) => status !== 'cancelled' && status !== 'archived'

/** The events in the morning report for `day`: upcoming ones, and those still listed on that day. */
export const currentOn = (events: readonly Event[], day: string): Event[] =>
  events.filter(event => isOn(event) && isListed(event, dayNumber(day) * dayMs + dayMs))

/**
 * The reports that are due by now for the promoter of these events. Every till derives the same ids.
 * @param dayAt returns the venue's business day at an instant
 */
export function pagesDue(
  events: readonly Event[],
  nowMs: number,
  dayAt: (atMs: number) => string,
): DuePage[] {
  const yesterday = dayText(dayNumber(dayAt(nowMs - morningMs)) - 1)
  const morning = { mailId: `organiser.${yesterday}`, data: { day: yesterday }, goodForMs: dayMs }
  const performances = events.filter(isOn).flatMap(event => {
    const { eventId, start, end } = event
    const endMs = Math.max(end ? Date.parse(end) : Date.parse(start) + performanceMs, salesEndMs(event))
    if (nowMs < endMs || nowMs > endMs + lateAtMostMs) return []
    const day = dayAt(Date.parse(end ?? start))
    return { mailId: `organiser.${day}.${eventId}`, data: { day, eventId }, goodForMs: lateAtMostMs }
  })
  return currentOn(events, yesterday).length > 0 ? [morning, ...performances] : performances
}
