import { look } from '../../../seat-map/occupancy/looks'
import { areaOf } from '../../../seat-plan/plan'
import { useHouse } from '../../../stores/house'
import { named } from '../../../ui/text'
import { seatsInWords } from './choosing'
import { currentLooks } from './current-map'
import { notesOf } from './describe'
import { typedSeats } from './seat-list'
import { takeSeats } from './take-seats'

export interface NamedSeats {
  name: string
  area: string
  /** Those of them that are not free, in words. */
  taken: string | undefined
  /** Holds all of the seats, or none and says why. */
  hold(): void
}

/** The seats of the event on the screen that a text names. Sections where all of them are free come first. */
export function seatsNamed(text: string): NamedSeats[] {
  const [shown, looks] = [useHouse.getState(), currentLooks()]
  if (shown.status !== 'shown' || !looks) return []
  const { plan } = shown.house
  return typedSeats(plan, text)
    .map(seats => ({ seats, notFree: seats.filter(index => looks[index] !== look.free) }))
    .toSorted((one, other) => one.notFree.length - other.notFree.length)
    .map(({ seats, notFree }) => ({
      name: seatsInWords(plan, seats),
      area: [
        named(areaOf(plan, seats[0] ?? 0).name),
        ...new Set(seats.flatMap(index => notesOf(plan, index))),
      ].join(' · '),
      taken: notFree.length > 0 ? seatsInWords(plan, notFree) : undefined,
      hold: () => takeSeats(shown.eventId, plan, { free: notFree.length > 0 ? [] : seats, notFree }),
    }))
}
