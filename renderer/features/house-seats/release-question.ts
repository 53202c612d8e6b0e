import { laterText } from '../../ui/text/later'
import { useFigures } from '../waiting/figures'

const text = laterText.houseSeatsText

/** Asks before a release, and says who gets the places. */
export function releaseQuestion(eventId: string, count: number): string {
  const { places, foyer } = useFigures.getState().lists?.find(list => list.eventId === eventId) ?? {}
  const wanted = foyer && Date.parse(foyer.from) <= Date.now() ? foyer.places : places
  return wanted ? text.askReleaseToList(count, wanted) : text.askRelease(count)
}
