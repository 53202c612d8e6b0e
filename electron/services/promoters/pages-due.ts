import { dayNumber, dayText } from '#shared/base/business-day'
import { type Event, isListed, salesEndMs } from '#shared/events/event'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
/** The morning's page goes so long after the business day has begun: at 07:00 in most venues. */
const morningMs = 3 * hourMs
/** How long a performance lasts that names no end. */
const performanceMs = 3 * hourMs
/** If no till runs when a performance ends, its page is still sent within this time. */
const lateAtMostMs = 7 * dayMs

/** A page for a promoter: about one business day, and about one event or all current ones. */
export interface DuePage {
  mailId: string
  data: { day: string; eventId?: string }
  /** How long it is worth sending. */
  goodForMs: number
}

const isOn = ({ status }: Event) => status !== 'cancelled' && status !== 'archived'

/** The events of a morning's page about `day`: those to come, and those that were still listed on that day. */
export const currentOn = (events: readonly Event[], day: string): Event[] =>
  events.filter(event => isOn(event) && isListed(event, dayNumber(day) * dayMs + dayMs))

/**
 * The pages that a promoter of these events should have by now. Every till works out the same ids.
 * @param dayAt the venue's business day at an instant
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
