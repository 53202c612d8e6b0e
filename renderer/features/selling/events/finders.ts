import { useEvents } from '../../../stores/events'
import { timeZoneNow } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { dayAndTime } from '../../../ui/dates'
import { askedOnce, type Finder, mostOfAKind } from '../../../ui/finder'
import { counterPath } from '../../../ui/paths'
import { commonText } from '../../../ui/text'

const searchEvents = askedOnce((text, signal) =>
  terminal.events.search({ text, limit: 3 * mostOfAKind }, { signal }),
)

/** Finds events by name, or else by description, in which case it shows the matching words. */
const events =
  (isNamed: boolean): Finder['find'] =>
  async (text, signal) => {
    const { eventIds, why } = await searchEvents(text, signal)
    const { byId } = useEvents.getState()
    return eventIds
      .filter(eventId => (why[eventId] === undefined) === isNamed)
      .slice(0, mostOfAKind)
      .flatMap(eventId => {
        const event = byId.get(eventId)
        if (!event) return []
        const detail = [
          why[eventId],
          dayAndTime(event.start, Date.now(), timeZoneNow()),
          commonText.placesLeft(event.left),
        ]
        return [
          {
            id: eventId,
            title: event.name,
            detail: detail.filter(Boolean).join(' · '),
            path: counterPath(eventId),
          },
        ]
      })
  }

export const eventsByName = events(true)
export const eventsByText = events(false)
