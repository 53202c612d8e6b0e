import { newId } from '#shared/base/ids'
import { type HoldRule, maySell } from '#shared/holds/rules'
import { mayCall } from '#shared/users/roles'
import type { SeatWords } from '../../../seat-map/seat-words'
import { useSession } from '../../../stores/session'
import { notify, places } from '../../../till/page-till'
import { noticeOf, type SeatChoice } from '../../../till/rules/notices'
import { offerForZone, priceFor } from '../../../till/rules/offers'
import type { PlaceId } from '../../../till/rules/places'
import { terminal } from '../../../transport'
import { answersQuestion } from '../../../ui/one-press'
import { mapText } from '../../../ui/text'
import { currentChoice } from '../choice'
import { wantedNext } from '../exchange'

/** Says why a chosen seat is blocked. Enter then takes it into the basket, if its kind allows that. A manager can also free it. */
export function askAboutBlocked(
  place: PlaceId,
  zone: string,
  { title, state, isLocked }: SeatWords,
  rule: HoldRule | undefined,
): void {
  const text = mapText.blocked
  const notice = { tone: 'warn', what: text.what(title, state) } as const
  const session = useSession.getState()
  const role = session.status === 'signed-in' ? session.user.role : undefined
  const isManager = mayCall('manager', role)
  if (isLocked || !(isManager || maySell(rule, role))) {
    notify({ ...notice, next: isLocked ? text.kept : text.managersOnly, stopsEnter: true })
    return
  }
  // Enter must answer the question instead of choosing the seat again, and a double press must not answer it.
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
  answersQuestion()
  const others = isManager ? [{ does: 'unblock', place, label: text.release } as const] : []
  const offer = offerForZone(currentChoice()?.offers ?? [], zone)
  if (!offer || offer.whyNot || !maySell(rule, role)) {
    notify({ ...notice, next: '', others, stopsEnter: true })
    return
  }
  const seat = {
    ...place,
    ticketType: offer.type.type,
    priceType: priceFor(offer.type, wantedNext()).priceType,
  }
  notify({ ...notice, next: text.next, remedy: { does: 'sell-blocked', seat, label: text.sell }, others })
}

/** Takes blocked places into the basket, so that nobody else can have them in between. */
export function sellBlocked(...wanted: SeatChoice[]): void {
  void places.holdBlocked(wanted, ids =>
    terminal.blocks.unblockIntoBasket({ operationId: newId(), ...ids, wanted }),
  )
}

/** Puts a blocked seat on sale. */
export function unblock({ eventId, areaId, slot }: PlaceId): void {
  terminal.blocks
    .unblock({ operationId: newId(), eventId, ranges: [{ areaId, first: slot, last: slot }] })
    .catch((failure: unknown) => notify(noticeOf({ failure, lines: [] })))
}
