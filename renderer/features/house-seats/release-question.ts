import { venueNow } from '../../ui/dates'
import { laterText } from '../../ui/text/later'
import { useFigures } from '../waiting/figures'

const text = laterText.houseSeatsText

/** The confirmation text for a release, including who will get the places. */
export function releaseQuestion(eventId: string, count: number): string {
  const { places, foyer } = useFigures.getState().lists?.find(list => list.eventId === eventId) ?? {}
  const wanted = foyer && Date.parse(foyer.from) <= venueNow() ? foyer.places : places
  return wanted ? text.askReleaseToList(count, wanted) : text.askRelease(count)
}
