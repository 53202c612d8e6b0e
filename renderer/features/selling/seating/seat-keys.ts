import { partyOf } from '#shared/events/price-terms'
import { accessFirst, wheelchairsIn } from '#shared/halls/access'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { PlaceSelection } from '#shared/selling/contract'
import { areSameTickets, basketShown, whenShown } from '../../../sale/basket/when-shown'
import { currentBasket, notify, places, useNotice, useTill } from '../../../sale/page-till'
import { isNumbered } from '../../../sale/rules/bill'
import { offerForZone, priceFor } from '../../../sale/rules/offers'
import { listedPrice } from '../../../sale/rules/picks'
import { type PlaceId, placeOf } from '../../../sale/rules/places'
import type { TicketRequest } from '../../../sale/rules/requests'
import { isTillInUse } from '../../../sale/till-store'
import { seatAt, seatKinds } from '../../../seat-plan/plan'
import type { BasketsState } from '../../../stores/baskets'
import type { PlannedInventory } from '../../../stores/inventory'
import { currentChoice, type EventSelection } from '../choice'
import { clearChoice, type Gathering, type SeatGroup, useDesk } from '../desk'
import { exchangeNow, spacesMissing } from '../exchange'
import { finder } from './find-seats'
import { givenBack } from './give-back'
import { chosenByHand, groupLines, groupOf, sameRequest, seatingIn, seatsBeside } from './seat-group'
import { warnOfNoOther, warnOfSeats } from './seat-warnings'
import { sharedOut } from './shared-out'

/*
 * Handles the price keys for seated events. The first press is sent immediately. Presses made before the response arrives
 * are batched into one hold request. Each request swaps the customer's seats for the best adjacent seats, so the customer
 * is never without seats.
 */

let queue = Promise.resolve()
/** The group most recently chosen with the price keys, even if its event is no longer on screen. */
let lastGroup: SeatGroup | undefined

/** The number of seats in the group, whether requested or already held. */
export function groupSize(): number {
  const { group, gathering, asking } = useDesk.getState()
  const wished = [...asking, gathering].reduce((sum, request) => sum + (request?.priceTypes.length ?? 0), 0)
  return groupLines(group).length + wished
}

let shownEventId: string | undefined

/**
 * Called when an event is shown. Holds any seats that are still batched for the previous event, and clears all other
 * choices. If the user returns to the same sale from another screen, its zone and group are kept.
 */
export function enterEvent(eventId: string, { keepsNotice = false } = {}): void {
  const isSameSale = eventId === shownEventId && isTillInUse(useTill.getState()) && !exchangeNow()
  shownEventId = eventId
  holdNow()
  if (!isSameSale) clearChoice({ keepsNotice })
}

/** Requests `count` more seats at a price, together with the seats already chosen with the price keys. */
export function addSeats(
  { inventory, chosen }: EventSelection,
  priceType: string,
  count: number,
  accessible = 0,
): void {
  if (!chosen) return
  const kind = { eventId: inventory.event.eventId, ticketType: chosen.type.type }
  const { gathering } = useDesk.getState()
  const { notice } = useNotice.getState()
  if (gathering && !sameRequest(gathering, kind)) holdNow()
  const lacking = accessible > 0 ? undefined : notice?.lacking
  notify(undefined)
  useDesk.setState(({ gathering: own }) => ({
    gathering: {
      ...kind,
      priceTypes: [...(own?.priceTypes ?? []), ...Array<string>(count).fill(priceType)],
      accessible: (own?.accessible ?? 0) + accessible,
      lacking: lacking ?? own?.lacking,
      names: {
        eventName: inventory.event.name,
        eventStart: inventory.event.start,
        ticketName: chosen.type.name,
        prices: chosen.type.prices,
      },
    },
  }))
  queue = queue.then(holdNow)
}

/** Removes one seat or one party with the given price type, keeping the other seats together. */
export function takeSeatAway({ inventory }: EventSelection, priceType: string): void {
  const { gathering } = useDesk.getState()
  if (gathering?.priceTypes.includes(priceType)) {
    const party = listedPrice({ ...gathering, priceType }, inventory.ticketTypes)?.party ?? 1
    const gone = gathering.priceTypes
      .flatMap((candidate, at) => (candidate === priceType ? [at] : []))
      .slice(-party)
    const priceTypes = gathering.priceTypes.filter((_, at) => !gone.includes(at))
    useDesk.setState({ gathering: priceTypes.length > 0 ? { ...gathering, priceTypes } : undefined })
    return
  }
  holdNow()
  queue = queue.then(() => giveBack(inventory, priceType))
}

/** Moves the whole group to the chosen zone, with the same tickets or with those in `request`. `accessibleNow` changes its number of wheelchair spaces. */
export function moveGroup(
  { inventory, chosen }: EventSelection,
  request?: TicketRequest,
  accessibleNow?: number,
): void {
  holdNow()
  queue = queue.then(async () => {
    const group = groupIn(inventory.event.eventId)
    const lines = groupLines(group)
    if (!chosen || (lines.length === 0 && !request)) return
    const { type } = chosen
    const { priceTypes, accessible } = request ?? {
      priceTypes: lines.map(line => priceFor(type, line.priceType).priceType),
      accessible: accessibleNow ?? group?.accessible ?? 0,
    }
    await holdBest(
      inventory,
      { eventId: inventory.event.eventId, ticketType: type.type, priceTypes, accessible },
      lines,
    )
  })
}

/** Moves the party to other seats in the same zone: the next best, or the previous ones. */
export function otherSeats(by: 1 | -1): void {
  holdNow()
  queue = queue.then(async () => {
    const choice = currentChoice()
    const group = useDesk.getState().group
    const sells = choice?.offers.find(({ type }) => type.type === group?.ticketType)?.type.sells
    if (!choice || !group || sells?.by !== 'zones' || groupLines(group).length === 0) return
    const party = { ...group, places: groupLines(group).map(placeOf) }
    const { nextSeats, seatsBefore } = await finder()
    const other =
      by > 0 ? nextSeats(choice.inventory, party, sells.zones) : seatsBefore(choice.inventory, party)
    if (other) await holdInstead(choice, other, group.accessible)
    else await warnOfNoOther(choice, by)
  })
}

/** Replaces the group with these seats, chosen from the list of best groups. */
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
  { inventory, offers }: EventSelection,
  { places: seats, passed }: Pick<SeatGroup, 'places' | 'passed'>,
  accessible: number,
) {
  const before = groupLines(useDesk.getState().group)
  const kindOf = (seat: PlaceId) => seatKinds[inventory.plan.kind[seatAt(inventory.plan, seat) ?? -1] ?? 0]
  const wanted = accessFirst(seats, kindOf).flatMap((seat, n): PlaceSelection[] => {
    const index = seatAt(inventory.plan, seat)
    const zone = inventory.plan.zones[inventory.plan.zone[index ?? -1] ?? -1]
    const offer = zone === undefined ? undefined : offerForZone(offers, zone)
    if (!offer) return []
    const { priceType } = priceFor(offer.type, before[n]?.priceType)
    return [{ pick: 'slot', ...placeOf(seat), ticketType: offer.type.type, priceType }]
  })
  const [first] = wanted
  if (!first) return
  await places.exchange(wanted, before, async basket => {
    await basketShown(basket)
    chose(groupOf(inventory, first.ticketType, accessible, seats, passed))
  })
}

/** Whether seat requests are pending, so that the basket may still change. */
export function areSeatsUnderWay(): boolean {
  const { gathering, asking } = useDesk.getState()
  return gathering !== undefined || asking.length > 0 || useTill.getState().underWay > 0
}

/** Flushes the batched key presses, and resolves when all seat requests have completed. */
export async function seatsHeld(): Promise<void> {
  holdNow()
  await queue
  await places.settled()
}

/** Queues a hold for the batched key presses. */
function holdNow() {
  const { gathering } = useDesk.getState()
  if (!gathering) return
  useDesk.setState(({ asking }) => ({ gathering: undefined, asking: [...asking, gathering] }))
  // Capture the choice now: another event may be on the screen when this hold runs.
  const asked = currentChoice()
  queue = queue.then(() => hold(gathering, asked)).finally(() => answered(gathering))
}

const isInFront = (eventId: string) => currentChoice()?.inventory.event.eventId === eventId

/** The group of seats that the price keys chose for an event. */
function groupIn(eventId: string): SeatGroup | undefined {
  if (isInFront(eventId)) return useDesk.getState().group
  return lastGroup?.eventId === eventId ? lastGroup : undefined
}

function chose(group: SeatGroup) {
  lastGroup = group
  if (isInFront(group.eventId)) useDesk.setState({ group })
}

function answered(gathering: Gathering) {
  useDesk.setState(({ asking }) => ({ asking: asking.filter(request => request !== gathering) }))
}

async function hold(gathering: Gathering, asked: EventSelection | undefined) {
  // A key pressed during the previous hold request could not pick up that request's warning, so read it now.
  const lacking = gathering.lacking ?? useNotice.getState().notice?.lacking
  await clicksShown()
  const { eventId } = gathering
  const group = groupIn(eventId)
  const choice = isInFront(eventId) ? currentChoice() : asked
  if (choice?.inventory.event.eventId !== eventId) return
  // An exchange replaces its wheelchair spaces first, unless the cashier has just been told that there are none.
  const missing = lacking ? 0 : spacesMissing()
  const byHand = gathering.accessible + missing === 0 ? chosenByHand(gathering) : []
  const joined = byHand.length > 0 ? await seatsBeside(choice, gathering) : undefined
  if (joined) {
    await holdMore(joined.wanted, [], () => answered(gathering))
    await warnOfSeats(choice, { byHand, beside: joined.beside, count: joined.wanted.length })
    return
  }
  const before = group && sameRequest(group, gathering) ? groupLines(group) : []
  const priceTypes = [...before.map(line => line.priceType), ...gathering.priceTypes]
  const accessible = Math.max(
    (before.length > 0 ? (group?.accessible ?? 0) : 0) + gathering.accessible,
    Math.min(priceTypes.length, wheelchairsIn(before) + missing),
  )
  await holdBest(choice.inventory, { ...gathering, priceTypes, accessible }, before, () =>
    answered(gathering),
  )
  await warnOfSeats(choice, { lacking })
}

/** Resolves when previously clicked seats are in the basket, so that further seats can be placed beside them. */
async function clicksShown(): Promise<void> {
  await places.settled()
  const isInBasket = (baskets: BasketsState['byId']) => {
    const { asked, basketId = '' } = useTill.getState()
    const lines = baskets.get(basketId)?.lines ?? []
    return asked.every(request => request.doing === 'drop' || lines.some(line => isSamePlace(line, request)))
  }
  await whenShown(isInBasket, () => {}).shown()
}

async function holdBest(
  inventory: PlannedInventory,
  request: TicketRequest & { eventId: string },
  instead: readonly TicketLine[],
  onShown = () => {},
) {
  const { eventId, ticketType, priceTypes, accessible } = request
  const kept = (currentBasket()?.lines ?? []).filter(line => !instead.some(place => isSamePlace(place, line)))
  const hasParty = priceTypes.some(
    priceType => listedPrice({ ...request, priceType }, inventory.ticketTypes)?.party,
  )
  // The first prices are for the wheelchair spaces and their companion seats.
  const fixed = hasParty ? priceTypes.length : 2 * accessible
  const want: PlaceSelection = {
    pick: 'best',
    eventId,
    ticketType,
    count: priceTypes.length,
    priceTypes: [...priceTypes.slice(0, fixed), ...sharedOut(priceTypes.slice(fixed))],
    ...(accessible > 0 && { accessible }),
  }
  await holdMore([want], instead, lines => {
    const seats = lines.filter(line => isNumbered(line) && !kept.some(place => isSamePlace(place, line)))
    chose(groupOf(inventory, ticketType, accessible, seats))
    onShown()
  })
}

/**
 * Holds seats, and calls `onShown` with the basket's lines in the same render that shows them. The feed may report the
 * seats before or after the response, and they must never be displayed as both pending and held, or as neither.
 */
async function holdMore(
  wanted: readonly PlaceSelection[],
  instead: readonly TicketLine[],
  onShown: (lines: readonly TicketLine[]) => void,
) {
  const linesNow = () => currentBasket()?.lines ?? []
  const seatCount = () => linesNow().filter(isNumbered).length
  const before = seatCount()
  let shown: readonly TicketLine[] = []
  const show = (lines: readonly TicketLine[]) => {
    if (!areSameTickets(lines, shown)) onShown(lines)
    shown = lines
  }
  const early = whenShown(
    () => seatCount() > before,
    () => show(linesNow()),
  )
  await places.exchange(wanted, instead, basket => basketShown(basket, () => show(basket.lines)))
  early.stop()
}

async function giveBack(inventory: PlannedInventory, priceType: string) {
  const { eventId } = inventory.event
  const group = useDesk.getState().group
  const chosen = groupLines(group)
  const all = (currentBasket()?.lines ?? []).filter(line => line.eventId === eventId)
  // Removing a season ticket removes all its dates, so prefer single tickets.
  const singles = (those: TicketLine[]) => those.filter(line => !line.season)
  const hasPrice = (those: TicketLine[]) => those.some(line => line.priceType === priceType)
  const lines = [singles(chosen), singles(all), chosen].find(hasPrice) ?? all
  const seats = lines.filter(isNumbered)
  const given = givenBack(seatingIn(inventory, seats).pieces, seats.length > 0 ? seats : lines, priceType)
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
  const gone = becomes ? [drop] : partyOf(all, all.find(line => isSamePlace(line, drop)) ?? drop)
  const left = chosen.filter(line => !gone.some(place => isSamePlace(place, line)))
  if (group && left.length < chosen.length)
    useDesk.setState({
      group: left.length > 0 ? groupOf(inventory, group.ticketType, group.accessible, left) : undefined,
    })
}
