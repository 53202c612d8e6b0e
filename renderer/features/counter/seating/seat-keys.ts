import type { Basket, Wanted } from '#shared/contract/selling'
import type { TicketLine } from '#shared/domain/order'
import { isSamePlace } from '#shared/domain/order-rules'
import { seatAt } from '../../../seat-plan/plan'
import type { BasketsState } from '../../../stores/baskets'
import type { PlannedHouse } from '../../../stores/house'
import { basketShown, whenShown } from '../../../till/basket/when-shown'
import { currentBasket, notify, places, useNotice, useTill } from '../../../till/page-till'
import { isNumbered } from '../../../till/rules/account'
import { offerForZone, priceFor } from '../../../till/rules/offers'
import { type PlaceId, placeOf } from '../../../till/rules/places'
import type { Wish } from '../../../till/rules/wishes'
import { type Choice, currentChoice } from '../choice'
import { clearChoice, type Gathering, type Group, useDesk } from '../desk'
import { finder } from './find-seats'
import { givenBack } from './give-back'
import { chosenByHand, groupLines, groupOf, sameWish, seatingIn, seatsBeside } from './seat-group'
import { warnOfNoOther, warnOfSeats } from './seat-warnings'
import { sharedOut } from './shared-out'

/*
 * What the price keys do in a house with numbered seats. Quick keys are gathered, so that F1 F1 F2 is one hold; after
 * each the customer has the best seats together, and at no moment none.
 */

/** Keys that follow one another within this time, in milliseconds, go together. */
const gatherMs = 80

let timer: ReturnType<typeof setTimeout> | undefined
let queue = Promise.resolve()
/** The seats that the keys chose last, also of an event that is not on the screen any more. */
let lastGroup: Group | undefined

/** How many seats the keys have asked for or hold together. */
export function groupSize(): number {
  const { group, gathering, asking } = useDesk.getState()
  const wished = [...asking, gathering].reduce((sum, own) => sum + (own?.priceTypes.length ?? 0), 0)
  return groupLines(group).length + wished
}

/** Another event comes to the screen: what was pressed for the one before is held there, and nothing else carries over. */
export function leaveEvent(): void {
  holdNow()
  clearChoice()
}

/** Wishes for `count` seats more at a price, together with those that the keys chose before. */
export function addSeats({ house, chosen }: Choice, priceType: string, count: number, accessible = 0): void {
  if (!chosen) return
  const kind = { eventId: house.event.eventId, ticketType: chosen.type.type }
  const { gathering } = useDesk.getState()
  const { notice } = useNotice.getState()
  if (gathering && !sameWish(gathering, kind)) holdNow()
  const lacking = accessible > 0 ? undefined : notice?.lacking
  notify(undefined)
  useDesk.setState(({ gathering: own }) => ({
    gathering: {
      ...kind,
      priceTypes: [...(own?.priceTypes ?? []), ...Array<string>(count).fill(priceType)],
      accessible: (own?.accessible ?? 0) + accessible,
      lacking: lacking ?? own?.lacking,
    },
  }))
  clearTimeout(timer)
  timer = setTimeout(() => {
    // Those that come while seats are being held go together after it.
    queue = queue.then(holdNow)
  }, gatherMs)
}

/** Gives one seat with a ticket of that price back; the others stay together. */
export function takeSeatAway({ house }: Choice, priceType: string): void {
  const { gathering } = useDesk.getState()
  const at = gathering?.priceTypes.lastIndexOf(priceType) ?? -1
  if (gathering && at >= 0) {
    const priceTypes = gathering.priceTypes.toSpliced(at, 1)
    useDesk.setState({ gathering: priceTypes.length > 0 ? { ...gathering, priceTypes } : undefined })
    return
  }
  holdNow()
  queue = queue.then(() => giveBack(house, priceType))
}

/** The same seats in the zone that is chosen now, or `wish` instead of them: the whole group moves. */
export function moveGroup({ house, chosen }: Choice, wish?: Wish): void {
  holdNow()
  queue = queue.then(async () => {
    const group = groupIn(house.event.eventId)
    const lines = groupLines(group)
    if (!chosen || (lines.length === 0 && !wish)) return
    const { type } = chosen
    const { priceTypes, accessible } = wish ?? {
      priceTypes: lines.map(line => priceFor(type, line.priceType).priceType),
      accessible: group?.accessible ?? 0,
    }
    await holdBest(
      house,
      { eventId: house.event.eventId, ticketType: type.type, priceTypes, accessible },
      lines,
    )
  })
}

/** Other seats in the same zone for the same party: the next best ones, or those before. */
export function otherSeats(by: 1 | -1): void {
  holdNow()
  queue = queue.then(async () => {
    const choice = currentChoice()
    const group = useDesk.getState().group
    const sells = choice?.offers.find(({ type }) => type.type === group?.ticketType)?.type.sells
    if (!choice || !group || sells?.by !== 'zones' || groupLines(group).length === 0) return
    const party = { ...group, places: groupLines(group).map(placeOf) }
    const { nextSeats, seatsBefore } = await finder()
    const other = by > 0 ? nextSeats(choice.house, party, sells.zones) : seatsBefore(choice.house, party)
    if (other) await holdInstead(choice, other, group.accessible)
    else await warnOfNoOther(choice, by)
  })
}

/** Holds these seats instead of the group: another of the best that were found. */
export function holdSeats(places: readonly PlaceId[], accessible: number): void {
  holdNow()
  queue = queue.then(async () => {
    const choice = currentChoice()
    const group = useDesk.getState().group
    const passed = group && groupLines(group).length === places.length ? [...group.passed, group.places] : []
    if (choice) await holdInstead(choice, { places, passed }, accessible)
  })
}

async function holdInstead(
  { house, offers }: Choice,
  { places: seats, passed }: Pick<Group, 'places' | 'passed'>,
  accessible: number,
) {
  const before = groupLines(useDesk.getState().group)
  const wanted = seats.flatMap((seat, n): Wanted[] => {
    const index = seatAt(house.plan, seat)
    const zone = house.plan.zones[house.plan.zone[index ?? -1] ?? -1]
    const offer = zone === undefined ? undefined : offerForZone(offers, zone)
    if (!offer) return []
    const { priceType } = priceFor(offer.type, before[n]?.priceType)
    return [{ pick: 'slot', ...placeOf(seat), ticketType: offer.type.type, priceType }]
  })
  const [first] = wanted
  if (!first) return
  await places.exchange(wanted, before, async basket => {
    await basketShown(basket)
    chose(groupOf(house, first.ticketType, accessible, seats, passed))
  })
}

/** Whether seats are being asked for; what is in the basket is not settled so long. */
export function areSeatsUnderWay(): boolean {
  const { gathering, asking } = useDesk.getState()
  return gathering !== undefined || asking.length > 0 || useTill.getState().underWay > 0
}

/** Asks at once for what is gathered, and resolves when everything that the keys asked for is answered. */
export async function seatsHeld(): Promise<void> {
  holdNow()
  await queue
  await places.settled()
}

/** Asks for what is gathered, after what was asked for before. */
function holdNow() {
  clearTimeout(timer)
  const { gathering } = useDesk.getState()
  if (!gathering) return
  useDesk.setState(({ asking }) => ({ gathering: undefined, asking: [...asking, gathering] }))
  // As it is now, in case that another event is on the screen when it is this one's turn.
  const asked = currentChoice()
  queue = queue.then(() => hold(gathering, asked)).finally(() => answered(gathering))
}

const isInFront = (eventId: string) => currentChoice()?.house.event.eventId === eventId

/** The seats of an event that the keys chose together. */
function groupIn(eventId: string): Group | undefined {
  if (isInFront(eventId)) return useDesk.getState().group
  return lastGroup?.eventId === eventId ? lastGroup : undefined
}

function chose(group: Group) {
  lastGroup = group
  if (isInFront(group.eventId)) useDesk.setState({ group })
}

function answered(gathering: Gathering) {
  useDesk.setState(({ asking }) => ({ asking: asking.filter(own => own !== gathering) }))
}

async function hold(gathering: Gathering, asked: Choice | undefined) {
  // A key pressed during the hold before could not yet see that hold's warning.
  const lacking = gathering.lacking ?? useNotice.getState().notice?.lacking
  await clicksShown()
  const { eventId } = gathering
  const group = groupIn(eventId)
  const choice = isInFront(eventId) ? currentChoice() : asked
  if (choice?.house.event.eventId !== eventId) return
  const isShown = (basket: Basket) => basketShown(basket, () => answered(gathering))
  const byHand = gathering.accessible === 0 ? chosenByHand(gathering) : []
  const joined = byHand.length > 0 ? await seatsBeside(choice, gathering) : undefined
  if (joined) {
    await places.exchange(joined.wanted, [], isShown)
    await warnOfSeats(choice, { byHand, beside: joined.beside, count: joined.wanted.length })
    return
  }
  const before = group && sameWish(group, gathering) ? groupLines(group) : []
  await holdBest(
    choice.house,
    {
      ...gathering,
      priceTypes: [...before.map(line => line.priceType), ...gathering.priceTypes],
      accessible: (before.length > 0 ? (group?.accessible ?? 0) : 0) + gathering.accessible,
    },
    before,
    isShown,
  )
  await warnOfSeats(choice, { lacking })
}

/** Resolves when the seats that were clicked before are in the basket: whoever joins them sits beside. */
async function clicksShown(): Promise<void> {
  await places.settled()
  const isInBasket = (baskets: BasketsState['byId']) => {
    const { asked, basketId = '' } = useTill.getState()
    const lines = baskets.get(basketId)?.lines ?? []
    return asked.every(own => own.doing === 'drop' || lines.some(line => isSamePlace(line, own)))
  }
  await whenShown(isInBasket, () => {}).shown()
}

async function holdBest(
  house: PlannedHouse,
  wish: Gathering,
  instead: readonly TicketLine[],
  isShown: (basket: Basket) => Promise<void> = basketShown,
) {
  const { eventId, ticketType, priceTypes, accessible } = wish
  const kept = (currentBasket()?.lines ?? []).filter(line => !instead.some(own => isSamePlace(own, line)))
  const want: Wanted = {
    pick: 'best',
    eventId,
    ticketType,
    count: priceTypes.length,
    priceTypes: sharedOut(priceTypes),
    ...(accessible > 0 && { accessible }),
  }
  await places.exchange([want], instead, async basket => {
    await isShown(basket)
    const seats = basket.lines.filter(line => isNumbered(line) && !kept.some(own => isSamePlace(own, line)))
    chose(groupOf(house, ticketType, accessible, seats))
  })
}

async function giveBack(house: PlannedHouse, priceType: string) {
  const { eventId } = house.event
  const group = useDesk.getState().group
  const chosen = groupLines(group)
  const all = (currentBasket()?.lines ?? []).filter(line => line.eventId === eventId)
  const lines = chosen.some(line => line.priceType === priceType) ? chosen : all
  const seats = lines.filter(isNumbered)
  const given = givenBack(seatingIn(house, seats).pieces, seats.length > 0 ? seats : lines, priceType)
  if (!given) return
  const { drop, becomes } = given
  const wanted = becomes && { ...placeOf(becomes.line), ticketType: becomes.line.ticketType }
  if (wanted && becomes)
    await places.exchange(
      [{ pick: 'slot', ...wanted, priceType: becomes.priceType }],
      [drop, becomes.line],
      basketShown,
    )
  else await places.drop([drop])
  const left = chosen.filter(line => !isSamePlace(line, drop))
  if (group && left.length < chosen.length)
    useDesk.setState({
      group: left.length > 0 ? groupOf(house, group.ticketType, group.accessible, left) : undefined,
    })
}
