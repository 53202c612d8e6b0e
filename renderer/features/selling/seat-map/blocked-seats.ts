import { newId } from '#shared/base/ids'
import { maySell, ruleOf } from '#shared/house-seats/rules'
import { rangesOf } from '#shared/selling/block'
import { mayCall } from '#shared/users/roles'
import { notify, places } from '../../../sale/page-till'
import { noticeOf, type SeatChoice } from '../../../sale/rules/notices'
import { offerForZone, priceFor } from '../../../sale/rules/offers'
import type { PlaceId } from '../../../sale/rules/places'
import { blockOf } from '../../../seat-map/occupancy/board'
import { areaOf } from '../../../seat-plan/plan'
import { useSession } from '../../../stores/session'
import { terminal } from '../../../transport'
import { answersQuestion } from '../../../ui/one-press'
import { mapText } from '../../../ui/text'
import { currentChoice } from '../choice'
import { useDesk } from '../desk'
import { stillWantedNow } from '../exchange'
import { seatsInWords } from './choosing'
import type { ShownSeats } from './current-map'

/**
 * Explains why the chosen seats are blocked. Enter then adds them to the basket, if their hold types allow it. A manager
 * can also release them.
 * @param takeRest adds the available seats that were chosen along with the blocked seats
 */
export function askAboutBlocked(
  eventId: string,
  { board, describe }: ShownSeats,
  indexes: readonly number[],
  takeRest?: () => void,
): void {
  const text = mapText.blocked
  const { plan, holdRules } = board
  const words = indexes.map(describe)
  const title = (words.length === 1 && words[0]?.title) || text.several(seatsInWords(plan, indexes))
  const why = [...new Set(words.map(({ state }) => state))].join('. ')
  const notice = { tone: 'warn', what: text.what(title, why) } as const
  const session = useSession.getState()
  const role = session.status === 'signed-in' ? session.user.role : undefined
  const isManager = mayCall('manager', role)
  const isLocked = words.some(word => word.isLocked)
  const isAllowed = indexes.every(index =>
    maySell(ruleOf(holdRules, blockOf(board, index) ?? { kind: 'other' }), role),
  )
  if (isLocked || !(isManager || isAllowed)) {
    notify({ ...notice, next: isLocked ? text.kept : text.managersOnly, stopsEnter: true })
    return
  }
  // Enter must answer the question instead of choosing the seat again, but an accidental double press must not.
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
  answersQuestion()
  const placeOf = (index: number) => ({
    eventId,
    areaId: areaOf(plan, index).areaId,
    slot: plan.slot[index] ?? 0,
  })
  const others = isManager
    ? [{ does: 'unblock', places: indexes.map(placeOf), label: text.release } as const]
    : []
  const [offers, instead] = [currentChoice()?.offers ?? [], stillWantedNow()]
  const seats = indexes.flatMap((index, n) => {
    const offer = offerForZone(offers, plan.zones[plan.zone[index] ?? 0] ?? '')
    if (!offer || offer.whyNot) return []
    const { priceType } = priceFor(offer.type, instead[n])
    return { ...placeOf(index), ticketType: offer.type.type, priceType }
  })
  if (seats.length < indexes.length || !isAllowed) {
    notify({ ...notice, next: '', others, stopsEnter: true })
    return
  }
  function sell() {
    sellBlocked(...seats)
    takeRest?.()
  }
  notify({ ...notice, next: text.next, remedy: { does: 'sell-blocked', sell, label: text.sell }, others })
}

/** Moves blocked places straight into the basket, so that no other till can take them in between. */
export function sellBlocked(...wanted: SeatChoice[]): void {
  // The next price key adds a seat next to these seats.
  useDesk.setState({ ticketType: wanted.at(-1)?.ticketType })
  void places.holdBlocked(wanted, ids =>
    terminal.blocks.unblockIntoBasket({ operationId: newId(), ...ids, wanted }),
  )
}

/** Puts blocked seats of one event on sale. */
export function unblock(seats: readonly PlaceId[]): void {
  const eventId = seats[0]?.eventId ?? ''
  terminal.blocks
    .unblock({ operationId: newId(), eventId, ranges: rangesOf(seats) })
    .catch((failure: unknown) => notify(noticeOf({ failure, lines: [] })))
}
