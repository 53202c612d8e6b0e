import { isSamePlace } from '#shared/orders/order-rules'
import type { SeatChoice } from '../../../sale/basket/places'
import { currentBasket, notify, places } from '../../../sale/page-till'
import { notHeld } from '../../../sale/rules/notices'
import { offerForZone, priceFor } from '../../../sale/rules/offers'
import { mostAtOnce } from '../../../sale/rules/picks'
import { areaOf, type SeatPlan, seatAt } from '../../../seat-plan/plan'
import { counterText, mapText } from '../../../ui/text'
import { canChange } from '../acts'
import { currentChoice } from '../choice'
import { useDesk } from '../desk'
import { stillWantedNow } from '../exchange'
import { type ChosenSeats, seatsInWords } from './choosing'

/**
 * Holds the available seats of a selection in one step, each at its first price. A notice lists any seats that were
 * already taken or were lost to another till.
 */
export function takeSeats(eventId: string, plan: SeatPlan, { free, notFree }: ChosenSeats): void {
  const choice = currentChoice()
  if (!choice || !canChange()) return
  const instead = stillWantedNow()
  const wanted = free.flatMap((index, n): (SeatChoice & { index: number })[] => {
    const offer = offerForZone(choice.offers, plan.zones[plan.zone[index] ?? -1] ?? '')
    if (!offer || offer.whyNot) return []
    const { priceType } = priceFor(offer.type, instead[n])
    const { areaId } = areaOf(plan, index)
    return [{ index, eventId, areaId, slot: plan.slot[index] ?? 0, ticketType: offer.type.type, priceType }]
  })
  const held = currentBasket()?.lines.length ?? 0
  if (wanted.length + held > mostAtOnce) {
    notify(notHeld(counterText.atMost(mostAtOnce)))
    return
  }
  const refused = [...notFree, ...free.filter(index => !wanted.some(seat => seat.index === index))]
  if (wanted.length === 0) {
    tell(plan, 0, refused)
    return
  }
  // The next price key adds a seat next to these seats.
  useDesk.setState({ ticketType: wanted.at(-1)?.ticketType })
  void places.holdFree(wanted, taken => {
    const lost = taken.flatMap(place => seatAt(plan, place) ?? [])
    const got = wanted.filter(seat => !taken.some(place => isSamePlace(place, seat)))
    tell(plan, got.length, [...refused, ...lost])
  })
}

/** Reports the seats that were unavailable. If all the seats were held, no notice is needed because the map shows them. */
function tell(plan: SeatPlan, count: number, notFree: readonly number[]) {
  if (notFree.length === 0) return
  notify(notHeld({ what: mapText.held(count), next: mapText.notFree(seatsInWords(plan, notFree)) }))
}
