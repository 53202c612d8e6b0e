import { look } from '../../../seat-map/occupancy/looks'
import { areaOf, labelOf, type Plan } from '../../../seat-plan/plan'
import { useHouse } from '../../../stores/house'
import { named } from '../../../ui/text'
import { seatsInWords } from './choosing'
import { currentLooks } from './current-map'
import { notesOf } from './describe'
import { takeSeats } from './take-seats'

/** `F 12`, `f12-14`, `Row F 12`. A row with a number needs a gap before its seat. */
const form = /^(?:\p{L}{3,}\s+)?(?:(\p{L}{1,3})\s*|(\d{1,3})\s+)(\d{1,4})(?:\s*[-–]\s*(\d{1,4}))?$/u

/** `12F`, as on a boarding pass. */
const seatFirst = /^(\d{1,4})\s*(\p{L}{1,2})$/u

/** The seats that a text names, for each section that has such a row with both ends of the range. */
export function typedSeats(plan: Plan, text: string): number[][] {
  const [, letters, digits, from, to = from] = form.exec(text.trim().replace(seatFirst, '$2 $1')) ?? []
  const label = (letters ?? digits)?.toUpperCase()
  return plan.rows
    .filter(row => row.label.toUpperCase() === label)
    .flatMap(({ first, count }) => {
      const seats = Array.from({ length: count }, (_, n) => first + n)
      const ends = [from, to].map(end => seats.findIndex(index => labelOf(plan, index) === end))
      return ends.includes(-1) ? [] : [seats.slice(Math.min(...ends), Math.max(...ends) + 1)]
    })
}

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
