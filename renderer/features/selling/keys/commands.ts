import { navigate } from 'wouter/use-hash-location'
import { mayCall } from '#shared/users/roles'
import { useBasketTool } from '../../../sale/basket-tool'
import { currentBasket, notify, undoing, useNotice, useTill } from '../../../sale/page-till'
import { canBeUndone } from '../../../sale/payment/sale'
import { billOf } from '../../../sale/rules/bill'
import { keysBeyond } from '../../../sale/rules/offers'
import { useInventory } from '../../../stores/inventory'
import { acceptsOwnMethods } from '../../../stores/own-methods'
import { useSession } from '../../../stores/session'
import { sellingNow } from '../../../stores/use-selling'
import { venueNow } from '../../../ui/dates'
import { toggleOverlay } from '../../../ui/overlay'
import { counterPath, orderPath, seasonTicketPath } from '../../../ui/paths'
import { isTypedPastMessage, noteIgnoredKey } from '../../../ui/stray-enter'
import { counterText } from '../../../ui/text'
import {
  back,
  bestSeats,
  confirm,
  dropLine,
  erase,
  moveLine,
  moveOffer,
  pressPrice,
  takeOther,
  typeKey,
} from '../acts'
import { extendBasket } from '../basket/basket-head'
import { toggleTool } from '../basket/basket-tool'
import { correctCash } from '../basket/correcting'
import { hasPhoneFee, togglePhoneSale } from '../basket/phone-sale'
import { nextTicketLanguage, offersLanguage } from '../basket/ticket-language'
import { currentChoice } from '../choice'
import { useDesk } from '../desk'
import { toggleQuestion, trayInOrOut } from '../drawer/acts'
import { openWaitingList } from '../event/waiting-list'
import { nextPerformance } from '../events/next-performance'
import { searchFieldId } from '../events/search-field'
import { exchangeNow } from '../exchange'
import { keepChange, takeGoodsAway } from '../goods/acts'
import { lastPapers, openLastDocument } from '../paper/documents'
import { leftToPrint, printLeft } from '../paper/left-orders'
import { mailLastPapers } from '../paper/mailing'
import { printAgain, unprinted } from '../paper/print-again'
import { toggleMorePrices } from '../prices/more-prices'
import { zoomMap } from '../seat-map/current-map'
import { seatMapId } from '../seat-map/seat-map'
import { otherSeats } from '../seating/seat-keys'
import { openPanel, payByCard } from '../tender/acts'
import { remindOfInput } from '../tender/can-tender'
import { useTender } from '../tender/tender-store'
import { type KeyCommandName, type KeyRow, keyTable } from './key-table'
import { closesForm, type KeyCommand, paying, rowOf } from './keys'
import { isSaid, unmetOf } from './needs'
import type { KeyContext } from './situation'
import { sayKeysIgnored } from './unread'
import { sayWhyNot } from './why-not'

/** The action for each command in the key table. */
const acts: Record<KeyCommandName, (given: KeyCommand) => void> = {
  price: ({ at }) => pressPrice(at, false),
  takeAway: ({ at }) => pressPrice(at, true),
  morePrices: toggleMorePrices,
  type: ({ key }) => typeKey(key),
  erase,
  confirm,
  back,
  search: () => document.getElementById(searchFieldId)?.focus(),
  move: ({ key }) => move(key),
  offer: ({ key }) => moveOffer(key === 'PageDown' ? 1 : -1),
  next: openNextPerformance,
  best: () => bestSeats(0),
  bestBefore: () => otherSeats(-1),
  accessible: () => bestSeats(1),
  other: ({ at }) => takeOther(at),
  zoom: ({ key }) => zoomMap(key),
  line: ({ key }) => moveLine(key === 'ArrowDown' ? 1 : -1),
  dropLine,
  palette: () => toggleOverlay('palette'),
  cashier: () => toggleOverlay('cashier'),
  keys: () => toggleOverlay('keys'),
  extend: () => void extendBasket(),
  // The field is already open after a season ticket is added.
  buyer: () => useBasketTool.getState().tool === 'buyer' || toggleTool('buyer'),
  goods: () => toggleTool('goods'),
  donation: keepChange,
  season: () => navigate(seasonTicketPath),
  takeGoodsAway: () => takeGoodsAway(),
  voucher: () => toggleTool('voucher'),
  reprice: () => toggleTool('price'),
  ticketLanguage: nextTicketLanguage,
  byPhone: togglePhoneSale,
  putAside: () => toggleTool('aside'),
  houseSeats: () => toggleTool('house'),
  recall: () => toggleTool('recall'),
  card: payByCard,
  split: () => openPanel('split'),
  gift: () => openPanel('gift'),
  own: () => openPanel('own'),
  reserve: () => openPanel('reserve'),
  invoice: () => openPanel('invoice'),
  tray: trayInOrOut,
  handOver: () => toggleQuestion('shift'),
  noSale: () => toggleQuestion('no-sale'),
  undo: undoing.ask,
  lastOrder: correctLastSale,
  waiting: openWaitingList,
  printAgain: () => void (unprinted() ? printAgain() : printLeft()),
  document: () => openLastDocument(),
  receipt: () => openLastDocument('receipt'),
  mail: mailLastPapers,
}

/** Runs `command`, or explains why it is unavailable. */
export function carryOut(command: KeyCommand): void {
  if (paying.includes(command.does) && isTypedPastMessage() && useNotice.getState().notice) {
    if (command.does !== 'confirm') noteIgnoredKey()
    sayKeysIgnored()
    return
  }
  if (closesForm.includes(command.does) && remindOfInput()) return
  const unmet = unmetOf(rowOf(command.does).needs, situationNow())
  if (unmet) noteIgnoredKey()
  // Any other key clears the warning about a stray Enter, because the next Enter has nothing to do with it.
  const wasSlip = useNotice.getState().notice?.what === counterText.strayEnter.what
  if (wasSlip && command.does !== 'confirm' && command.does !== 'back') notify(undefined)
  if (!unmet) acts[command.does](command)
  else if (isSaid(unmet)) sayWhyNot(unmet)
}

/** The palette's commands that are available now. */
export function possibleNow(): { row: KeyRow; run: () => void }[] {
  const situation = situationNow()
  const rows: readonly (KeyRow & { does: KeyCommandName })[] = keyTable
  return rows.flatMap(row =>
    row.inPalette && !unmetOf(row.needs, situation)
      ? [{ row, run: () => carryOut({ does: row.does, key: '', at: 0 }) }]
      : [],
  )
}

/** Reads the current situation from the stores. */
export function situationNow(): KeyContext {
  const { sale, picks, goods, lastSale } = useTill.getState()
  const inventory = useInventory.getState()
  const basket = currentBasket()
  const { notice } = useNotice.getState()
  const session = useSession.getState()
  return {
    isManager: session.status === 'signed-in' && mayCall('manager', session.user.role),
    canSell: sellingNow().is === 'possible',
    sale: sale.step,
    ticketCount: billOf(basket, picks).ticketCount,
    hasHeldPlaces: Boolean(basket?.lines.length),
    hasGoods: goods.length > 0,
    hasBasket: basket !== undefined,
    hasParts: useTender.getState().parts.length > 0,
    hasOffers: (notice?.others?.length ?? 0) > 0,
    isCountAsked: notice?.isCount === true,
    hasLastSale: lastSale !== undefined,
    canUndo: lastSale !== undefined && canBeUndone(lastSale),
    hasPapers: lastPapers() !== undefined,
    isUnprinted: (unprinted() ?? leftToPrint()) !== undefined,
    isChangingReservation: exchangeNow()?.isReserved === true,
    isExchanging: exchangeNow() !== undefined,
    lineIsChosen: useDesk.getState().line !== undefined,
    hasMorePrices: keysBeyond(currentChoice()?.keys ?? []).length > 0,
    offersLanguage: offersLanguage(),
    hasOwnMethods: acceptsOwnMethods(),
    hasPhoneFee: hasPhoneFee(),
    hasNext: nextPerformance(venueNow()) !== undefined,
    inventory:
      inventory.status !== 'shown' ? 'none' : inventory.inventory.plan.count > 0 ? 'seated' : 'standing',
  }
}

/** Opens the cash correction for the last sale at the counter. If the sale had no cash, opens the order's page instead. */
function correctLastSale(): void {
  const { lastSale } = useTill.getState()
  if (lastSale?.cash) correctCash(lastSale.orderId)
  else if (lastSale) navigate(orderPath(lastSale.orderId))
}

/** Switches from an event that has begun to the next performance. */
export function openNextPerformance(): void {
  const next = nextPerformance(venueNow())
  if (next) navigate(counterPath(next.eventId), { replace: true })
}

/** Handles arrow keys that no control consumed: focuses the seat map, or else selects another ticket type. */
function move(key: string) {
  const map = document.getElementById(seatMapId)
  if (map) map.focus()
  else if (key === 'ArrowDown') moveOffer(1)
  else if (key === 'ArrowUp') moveOffer(-1)
}
