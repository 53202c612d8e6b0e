import { laterText } from '../../ui/text/later'
import { useFigures } from '../waiting/figures'

const text = laterText.holdsText

/** Asks before a release, and says who gets the places. */
export function releaseQuestion(eventId: string, count: number): string {
  const wanted = useFigures.getState().lists?.find(list => list.eventId === eventId)?.places
  return wanted ? text.askReleaseToList(count, wanted) : text.askRelease(count)
}
