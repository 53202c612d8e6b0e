import { statusAt } from '#shared/events/event'
import { useEvents } from '../../../stores/events'
import { timeZoneNow } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { askedOnce, type Finder, mostOfAKind } from '../../../ui/finder'
import { counterPath } from '../../../ui/paths'
import { laterText } from '../../../ui/text/later'
import { leftText } from './left-text'

const searchEvents = askedOnce((text, signal) => terminal.events.search({ text, limit: 500 }, { signal }))

/** Finds events by name, or else by description. A description match shows the matching words. Cancelled events come last. */
const events =
  (isNamed: boolean): Finder['find'] =>
  async (text, signal) => {
    const { eventIds, why } = await searchEvents(text, signal)
    const { byId } = useEvents.getState()
    const listed = eventIds
      .filter(eventId => (why[eventId] === undefined) === isNamed)
      .flatMap(eventId => byId.get(eventId) ?? [])
      .map(event => ({ ...event, status: statusAt(event, venueNow()) }))
      .sort((one, other) => Number(one.status === 'cancelled') - Number(other.status === 'cancelled'))
    const more = listed.length - mostOfAKind
    return listed.slice(0, mostOfAKind).map(({ eventId, name, start, ...places }, n) => ({
      id: eventId,
      title: name,
      detail: [why[eventId], dayAndTime(start, venueNow(), timeZoneNow()), leftText(places)]
        .filter(Boolean)
        .join(' · '),
      ...(more > 0 && n === mostOfAKind - 1 && { aside: laterText.actionsText.moreDates(more) }),
      path: counterPath(eventId),
    }))
  }

export const eventsByName = events(true)
export const eventsByText = events(false)
