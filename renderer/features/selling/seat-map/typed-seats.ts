import { ruleOf } from '#shared/house-seats/rules'
import { blockOf } from '../../../seat-map/occupancy/board'
import { isSomeoneElses, look } from '../../../seat-map/occupancy/looks'
import { areaOf } from '../../../seat-plan/plan'
import { parkedWith } from '../../../stores/aside'
import { useInventory } from '../../../stores/inventory'
import { answersQuestion } from '../../../ui/one-press'
import { named } from '../../../ui/text'
import { canChange } from '../acts'
import { currentChoice } from '../choice'
import { carryOut, situationNow } from '../keys/commands'
import { inTurn } from '../keys/in-turn'
import { askAboutBlocked } from './blocked-seats'
import { seatsInWords } from './choosing'
import { currentSeats } from './current-map'
import { notesOf } from './describe'
import { typedSeats } from './seat-list'
import { takeSeats } from './take-seats'

export interface NamedSeats {
  name: string
  area: string
  /** Describes those of the named seats that are unavailable, not counting house seats. */
  taken: string | undefined
  hasBlocked: boolean
  /** The text names a single seat that someone else has, so `hold` opens its card instead. */
  hasCard: boolean
  /**
   * Holds all of the seats, or holds none and explains why. Asks for confirmation before taking house seats.
   */
  hold(): void
  /** Holds the seats and opens the form that makes them house seats. Defined only for managers, and only for available seats. */
  holdForHouse: (() => void) | undefined
}

/** The displayed event's seats that match the text. Sections in which they are all available come first, then the selected zone. */
export function seatsNamed(text: string): NamedSeats[] {
  const [shown, map] = [useInventory.getState(), currentSeats()]
  if (shown.status !== 'shown' || !map) return []
  const { eventId } = shown
  const { plan, looks } = map.board
  const ruleAt = (index: number) =>
    ruleOf(map.board.holdRules, blockOf(map.board, index) ?? { kind: 'other' })
  const unsold = (blocked: number[]) => blocked.filter(index => ruleAt(index)?.soldBy === 'nobody').length
  const isTaken = (index: number) =>
    isSomeoneElses(looks[index]) ||
    parkedWith({ eventId, areaId: areaOf(plan, index).areaId, slot: plan.slot[index] ?? 0 })
  const sells = currentChoice()?.chosen?.type.sells
  const isInOtherZone = (index: number) =>
    sells?.by === 'zones' && !sells.zones.includes(plan.zones[plan.zone[index] ?? -1] ?? '')
  return typedSeats(plan, text)
    .map(seats => ({
      seats,
      free: seats.filter(index => looks[index] === look.free),
      blocked: seats.filter(index => looks[index] === look.blocked),
      notFree: seats.filter(index => looks[index] !== look.free && looks[index] !== look.blocked),
    }))
    .toSorted(
      (one, other) =>
        one.notFree.length - other.notFree.length ||
        unsold(one.blocked) - unsold(other.blocked) ||
        one.blocked.length - other.blocked.length ||
        one.seats.filter(isInOtherZone).length - other.seats.filter(isInOtherZone).length,
    )
    .map(({ seats, free, blocked, notFree }) => {
      const take = () => takeSeats(eventId, plan, { free: notFree.length > 0 ? [] : free, notFree })
      const cardAt = seats.length === 1 ? notFree.find(isTaken) : undefined
      function holdForHouse() {
        take()
        inTurn(() => carryOut({ does: 'houseSeats', key: '', at: 0 }))
      }
      return {
        name: seatsInWords(plan, seats),
        area: [
          named(areaOf(plan, seats[0] ?? 0).name),
          ...new Set(seats.flatMap(index => notesOf(plan, index))),
          ...new Set(blocked.map(index => map.describe(index).state)),
        ].join(' · '),
        taken: notFree.length > 0 ? seatsInWords(plan, notFree) : undefined,
        hasBlocked: blocked.length > 0,
        hasCard: cardAt !== undefined,
        hold() {
          if (cardAt !== undefined) {
            // A double press of Enter must neither open the order nor sell a basket that lacks this seat.
            answersQuestion()
            map.reveal(cardAt)
            map.showCard(cardAt)
          } else if (notFree.length > 0 || blocked.length === 0) take()
          else if (canChange()) askAboutBlocked(eventId, map, blocked, take)
        },
        holdForHouse: free.length === seats.length && situationNow().isManager ? holdForHouse : undefined,
      }
    })
}
