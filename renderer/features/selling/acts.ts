import { navigate } from 'wouter/use-hash-location'
import { amountText } from '#shared/base/money'
import { Refusal } from '#shared/contract/refusals'
import type { Price, TicketType } from '#shared/events/event'
import { isSamePlace } from '#shared/orders/order-rules'
import {
  currentBasket,
  currentBill,
  notify,
  payments,
  places,
  useNotice,
  useTill,
} from '../../sale/page-till'
import { choosableLines } from '../../sale/rules/bill'
import type { Elsewhere } from '../../sale/rules/elsewhere'
import { type Adding, noSuchPriceNotice, notHeld, noticeOf, type Remedy } from '../../sale/rules/notices'
import { offerForZone, priceFor, type TicketOffer } from '../../sale/rules/offers'
import { listedPrice, mostAtOnce, pickedCount, pickedOf } from '../../sale/rules/picks'
import { type PlaceId, placeOf } from '../../sale/rules/places'
import { isTillInUse } from '../../sale/till-store'
import { inCash } from '../../stores/terminal'
import { sellingNow } from '../../stores/use-selling'
import { focusPlace } from '../../ui/focus-place'
import { answersQuestion } from '../../ui/one-press'
import { originOfLent } from '../../ui/order-origin'
import { isStrayEnter } from '../../ui/stray-enter'
import { counterText, named } from '../../ui/text'
import { currentChoice, type EventSelection } from './choice'
import { clearDigits, useDesk } from './desk'
import {
  exchangeAndGiveBack,
  exchangeForCash,
  exchangeNow,
  leaveExchange,
  stillWantedNow,
  wantedNext,
} from './exchange'
import { countNotice } from './keys/count-notice'
import { typedCount } from './keys/typed-count'
import { letGo } from './letting-go'
import { retypedWith, ticketsToAdd } from './prices/parties'
import { unblock } from './seat-map/blocked-seats'
import { finder } from './seating/find-seats'
import {
  addSeats,
  areSeatsUnderWay,
  groupSize,
  moveGroup,
  otherSeats,
  takeSeatAway,
} from './seating/seat-keys'
import { goesOnWithParts } from './tender/acts'
import { canTender, confirmChange } from './tender/can-tender'
import { typedNext, typedTender } from './tender/cash'

/* The cashier's keyboard and pointer actions. Each reads the stores directly, so fast typing never acts on stale state. */

export const canChange = () => sellingNow().is === 'possible' && useTill.getState().sale.step === 'open'

/** Handles a price key such as F1: adds or removes a ticket or, for a seated event, sets the price of the next seat. */
export function pressPrice(index: number, away: boolean): void {
  const choice = currentChoice()
  const key = choice?.keys[index]
  if (!choice?.chosen || !key || !canChange()) return
  const { type, whyNot } = choice.chosen
  const { line } = useDesk.getState()
  const isSold = type.prices.some(({ priceType }) => priceType === key.priceType)
  if (line && !away) retypeLine(line, key.priceType)
  else if (away && currentBill().ticketCount === 0 && !areSeatsUnderWay())
    notify({ tone: 'warn', what: counterText.keyNeeds.tickets, next: '' })
  else if (away && type.sells.by === 'zones') takeSeatAway(choice, key.priceType)
  else if (away) takeAway(type, key.priceType)
  else if (whyNot) {
    takeCount()
    refuseToSell(choice, type, whyNot)
  } else if (!isSold) void refusePrice(choice, type, key)
  else addAsTyped({ ticketType: type.type, priceType: key.priceType, priceName: key.name, accessible: 0 })
}

/** Adds the typed number of tickets. Asks for confirmation if the digits could be a cash amount. */
function addAsTyped(request: Omit<Adding, 'count'> & { priceName: string }) {
  const { typed } = useDesk.getState()
  const { notice } = useNotice.getState()
  // The cashier must answer the pending quantity prompt first, or the tickets that it asks about would be lost.
  if (notice?.isCount) return
  const { totalMinor, currency } = currentBill()
  const meant = typedCount(typed, { totalMinor, currency })
  if (meant.means === 'count' || meant.means === 'cash') {
    if (meant.means === 'count') clearDigits()
    add({ ...request, count: meant.means === 'count' ? meant.count : 1 })
    return
  }
  clearDigits()
  notify(countNotice(meant, typed, request, currentChoice()?.inventory.event.currency))
}

/** Adds tickets as if the price key had been pressed `count` times. */
export function add({ ticketType, priceType, count: presses, accessible }: Adding): void {
  useDesk.setState({ ticketType })
  const choice = currentChoice()
  const { chosen } = choice ?? {}
  if (!choice || chosen?.type.type !== ticketType) return
  const kind = { eventId: chosen.type.eventId, ticketType }
  const count = ticketsToAdd(kind, priceFor(chosen.type, priceType), presses, currentBasket()?.lines ?? [])
  if (chosen.type.sells.by === 'area') addTickets(chosen, priceType, count)
  else if (groupSize() + count > mostAtOnce) notify(notHeld(counterText.atMost(mostAtOnce)))
  else addSeats(choice, priceType, count, accessible)
}

/** Changes the price type of a seat in the basket, and of the other seats in its party. */
export function retypeLine(place: PlaceId, priceType: string): void {
  const held = currentBasket()?.lines ?? []
  const line = held.find(candidate => isSamePlace(candidate, place))
  useDesk.setState({ line: undefined })
  if (!line || !canChange()) return
  const types = currentChoice()?.inventory.ticketTypes ?? []
  const price = listedPrice({ ...line, priceType }, types)
  void places.retype(retypedWith(held, line, price), line.ticketType, priceType)
}

/**
 * Moves the basket selection down by `by` seats. Moving past either end clears the selection. The next price key applies
 * to the selected seat.
 */
export function moveLine(by: 1 | -1): void {
  const seats = choosableLines(currentBasket()?.lines ?? [])
  const { line } = useDesk.getState()
  const at = line ? seats.findIndex(seat => isSamePlace(seat, line)) : by > 0 ? -1 : seats.length
  const next = seats[at + by]
  useDesk.setState({ line: next && placeOf(next) })
}

/** Releases the seat selected in the basket. */
export function dropLine(): void {
  const { line } = useDesk.getState()
  useDesk.setState({ line: undefined })
  if (line && canChange()) void places.drop([line])
}

/**
 * Holds as many best-available seats in the chosen zone as the cashier typed. If no number was typed, finds other seats
 * for the party, which include a wheelchair space if `accessible` is 1.
 */
export function bestSeats(accessible: 0 | 1): void {
  const choice = currentChoice()
  const { chosen } = choice ?? {}
  if (!choice || !chosen || !canChange()) return
  const { typed, group } = useDesk.getState()
  const first = priceFor(chosen.type)
  if (chosen.type.sells.by !== 'zones') return
  if (chosen.whyNot) refuseToSell(choice, chosen.type, chosen.whyNot)
  // To add a wheelchair space to a party instead, the cashier types a quantity first.
  else if (typed === '' && accessible > 0 && group?.accessible === 0 && groupSize() > 0)
    moveGroup(choice, undefined, accessible)
  else if (typed === '' && accessible === 0 && groupSize() > 0) {
    if (group?.ticketType === chosen.type.type) otherSeats(1)
    else moveGroup(choice)
  } else if (typed === '' && accessible === 0 && exchangeNow()) bestInstead(choice, first.priceType)
  else {
    const { priceType, name: priceName } = first
    addAsTyped({ ticketType: chosen.type.type, priceType, priceName, accessible })
  }
}

/** Holds a best-available seat for each ticket that has yet to be exchanged, using the old ticket's price type. */
function bestInstead(choice: EventSelection, otherwise: string) {
  const [wanted = otherwise, ...others] = stillWantedNow()
  for (const priceType of [wanted, ...others]) addSeats(choice, priceType, 1)
}

/** Adds general admission tickets. */
function addTickets({ type, whyNot }: TicketOffer, priceType: string, count: number): void {
  const choice = currentChoice()
  const price = type.prices.find(price => price.priceType === priceType)
  const { sells } = type
  const area =
    sells.by === 'area' && choice?.inventory.areas.find(area => area.area.areaId === sells.areaId)?.area
  if (!choice || !price || !area || count < 1 || !canChange()) return
  const door = choice.inventory.standing?.find(candidate => candidate.areaId === area.areaId)?.door
  if (whyNot) refuseToSell(choice, type, whyNot)
  else if (pickedCount(useTill.getState().picks) + count > mostAtOnce)
    notify(notHeld(counterText.atMost(mostAtOnce)))
  else void places.add(pickedOf(choice.inventory.event, { name: area.name, door }, type, price, count))
}

/** Removes one general admission ticket. */
export function takeAway(type: TicketType, priceType: string): void {
  void places.takeAway({ eventId: type.eventId, ticketType: type.type, priceType })
}

/** Handles a click on a seat: holds it at its first price, or releases it. */
export function toggleSeat(place: PlaceId, zone: string): void {
  const choice = currentChoice()
  const offer = choice && offerForZone(choice.offers, zone)
  if (!choice || !offer || !canChange()) return
  if (offer.whyNot) {
    refuseToSell(choice, offer.type, offer.whyNot)
    return
  }
  const { priceType } = priceFor(offer.type, wantedNext())
  useDesk.setState({ ticketType: offer.type.type })
  void places.toggleSeat({ ...place, ticketType: offer.type.type, priceType })
}

/** The quantity typed for a refused price key. It is cleared, so that it does not apply to the next key. */
function takeCount(): number {
  const meant = typedCount(useDesk.getState().typed, currentBill())
  if (meant.means !== 'cash') clearDigits()
  return 'count' in meant ? meant.count : 1
}

/** Reports that the chosen ticket type lacks this price, and offers the types that have it. */
async function refusePrice(
  choice: EventSelection,
  type: TicketType,
  { priceType, name }: Pick<Price, 'priceType' | 'name'>,
) {
  const count = takeCount()
  const prices = choice.offers.flatMap(offer => offer.type.prices)
  const party = prices.find(price => price.priceType === priceType)?.party ?? 1
  const priceTypes = Array<string>(party * count).fill(priceType)
  const { elsewhere } = await finder()
  const found = elsewhere(choice, { ticketType: type.type, priceTypes, accessible: 0 }, [])
  notify(noSuchPriceNotice(counterText.noSuchPrice(named(type.name), named(name)), found))
}

function refuseToSell(
  { inventory }: EventSelection,
  type: TicketType,
  reason: NonNullable<TicketOffer['whyNot']>,
) {
  const failure = new Refusal('NOT_ON_SALE', {
    name: `${inventory.event.name}, ${type.name}`,
    start: inventory.event.start,
    reason,
  })
  notify(notHeld(noticeOf({ failure, lines: [] })))
}

/** Selects the ticket type `by` steps down the list. For general admission, this is bound to the arrow keys. */
export function moveOffer(by: 1 | -1): void {
  const choice = currentChoice()
  const at = choice?.offers.findIndex(({ type }) => type === choice.chosen?.type) ?? -1
  const next = choice?.offers[at + by]
  if (next) useDesk.setState({ ticketType: next.type.type })
}

export function typeKey(key: string): void {
  const currency = currentBill().currency ?? currentChoice()?.inventory.event.currency
  if (currency) useDesk.setState(({ typed }) => ({ typed: typedNext(typed, key, currency) }))
}

export function erase(): void {
  useDesk.setState(({ typed }) => ({ typed: typed.slice(0, -1) }))
}

/** Handles Enter: confirms that money was returned, accepts the notice's offer, or completes the sale with the typed amount. */
export function confirm(): void {
  answersQuestion()
  const { typed } = useDesk.getState()
  const { notice } = useNotice.getState()
  if (useTill.getState().sale.step === 'not-sold') payments.moneyReturned()
  else if (notice?.remedy) remedy(notice.remedy)
  else if (notice?.stopsEnter && currentBill().itemCount > 0) {
    const { what, next } = counterText.strayEnter
    notify({
      ...notice,
      what,
      next: `${next} ${notice.what} ${notice.next}`,
      stopsEnter: false,
      isSoldOut: false,
    })
  } else if (isStrayEnter() && currentBill().itemCount > 0)
    notify({ tone: 'warn', ...counterText.strayEnter })
  else if (typed !== '' && !isTillInUse(useTill.getState()) && !exchangeNow()) {
    clearDigits()
    notify({ tone: 'warn', ...counterText.nothingToPay })
  } else {
    const { totalMinor, currency, exchange } = currentBill()
    if (exchange && totalMinor <= 0) {
      if (canChange()) exchangeAndGiveBack()
      return
    }
    const tender = currency && typedTender(typed, totalMinor, currency)
    if (tender && tender.says === 'enough') payCash(tender.tenderedMinor)
  }
}

/** Sells the basket for cash. */
export function payCash(tenderedMinor: number): void {
  if (!canTender() || goesOnWithParts()) return
  const { totalMinor, currency = '' } = currentBill()
  const changeMinor = tenderedMinor - inCash(totalMinor, currency)
  confirmChange(changeMinor, currency, () => {
    if (exchangeNow()) return exchangeForCash(tenderedMinor)
    // The total may have risen since the key press. If so, keep the typed amount so that the screen shows the
    // shortfall.
    useDesk.setState({ typed: changeMinor >= 0 ? '' : amountText(tenderedMinor, currency) })
    if (changeMinor >= 0) void payments.pay(tenderedMinor)
  })
}

/** Retries a failed sale, with the same basket and the cash that the customer already handed over. */
export function sellAgain(tenderedMinor: number): void {
  payments.moneyReturned()
  payCash(tenderedMinor)
}

/** Performs the action that a notice offers. */
export function remedy(offered: Remedy): void {
  if (!canChange()) return
  notify(undefined)
  switch (offered.does) {
    case 'add':
      // Any digits that were typed after the prompt appeared take precedence.
      useDesk.setState(now => ({ typed: now.typed || (offered.typed ?? '') }))
      add(offered)
      break
    case 'hold-again':
      if (offered.besides) useTill.setState(offered.besides)
      if (offered.lines.length > 0) void places.holdAgain(offered.lines)
      break
    case 'settle-exchange':
      offered.settle()
      break
    case 'take-elsewhere':
      takeElsewhere(offered.request)
      break
    case 'hold-seat':
      void places.toggleSeat(offered.seat)
      break
    case 'retype':
      void places.retype([offered.seat], offered.seat.ticketType, offered.seat.priceType)
      break
    case 'sell-blocked':
      offered.sell()
      break
    case 'unblock':
      unblock(offered.places)
      break
    case 'sell-at':
      sellAt(offered)
      break
  }
}

function sellAt({ totalMinor, tenderedMinor, currency }: Remedy & { does: 'sell-at' }) {
  if (!canTender()) return
  const { typed } = useDesk.getState()
  const tender = typedTender(typed, totalMinor, currency)
  // Use the amount typed since the notice appeared, or fall back to the cash handed over earlier.
  const given =
    typed !== '' && tender.says === 'enough' ? tender.tenderedMinor : inCash(tenderedMinor, currency)
  clearDigits()
  void payments.pay(given, totalMinor)
}

/** Performs the notice's secondary offer at index `at`. */
export function takeOther(at: number): void {
  const other = useNotice.getState().notice?.others?.[at]
  if (other) remedy(other)
}

/** Also switches the price keys to that ticket type, so that further tickets are for the same zone. */
function takeElsewhere(request: Elsewhere) {
  useDesk.setState({ ticketType: request.ticketType })
  const choice = currentChoice()
  const { chosen } = choice ?? {}
  if (!choice || chosen?.type.type !== request.ticketType) return
  if (chosen.type.sells.by === 'zones' && request.is !== 'rest') {
    moveGroup(choice, request)
    return
  }
  for (const priceType of new Set(request.priceTypes)) {
    const count = request.priceTypes.filter(candidate => candidate === priceType).length
    if (chosen.type.sells.by === 'zones') addSeats(choice, priceType, count)
    else addTickets(chosen, priceType, count)
  }
}

/** The cash field, which shares its text with the digits typed anywhere at the counter. */
const cashField = '[inputmode="decimal"]'

/**
 * Escape clears one thing at a time, in this order: the focus in a field, the typed digits, the notice, and then the
 * exchange or the basket. After a card payment for a collection, Escape returns to the collections list.
 */
export function back(): void {
  const { typed, line } = useDesk.getState()
  const { notice } = useNotice.getState()
  const list = originOfLent(useTill.getState().lastSale?.orderId)
  const focused = document.activeElement
  const isElsewhere = focusPlace(focused) === 'text' && !focused?.matches(cashField)
  if (isElsewhere && focused instanceof HTMLElement) focused.blur()
  else if (typed !== '') clearDigits()
  else if (notice) notify(undefined)
  else if (line) useDesk.setState({ line: undefined })
  else if (focused instanceof HTMLElement && focused !== document.body) focused.blur()
  else if (exchangeNow()) leaveExchange()
  else if (currentBill().itemCount === 0 && useTill.getState().buyer)
    useTill.setState({ buyer: undefined, language: undefined })
  else if (list && !isTillInUse(useTill.getState())) navigate(list.path)
  else if (!goesOnWithParts()) letGo()
}
