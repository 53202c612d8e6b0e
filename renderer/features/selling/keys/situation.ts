import type { CurrentSale } from '../../../sale/payment/sale'

/** The state that decides which commands are available. */
export interface KeyContext {
  /** The cluster takes sales. */
  canSell: boolean
  /** `open` unless a sale is being paid, checked or given back. */
  sale: CurrentSale['step']
  /** In the basket, held or only picked. */
  ticketCount: number
  /** A numbered seat, or a standing place that is held already, is in the basket. */
  hasHeldPlaces: boolean
  /** Articles or gift cards are in the basket. */
  hasGoods: boolean
  /** Something is held, so there is a basket. */
  hasBasket: boolean
  /** A part of a split payment has been entered. */
  hasParts: boolean
  /** The message offers something beside what Enter does. */
  hasOffers: boolean
  /** The message asks whether digits were a number of tickets. */
  isCountAsked: boolean
  hasLastSale: boolean
  isManager: boolean
  canUndo: boolean
  /** This page's last sale or exchange has documents to open. */
  hasPapers: boolean
  /** A print job of an earlier sale, or an order from the foyer, waits for the cashier to print it. */
  isUnprinted: boolean
  /** Tickets of an order are being exchanged for what is in the basket. */
  isChangingReservation?: boolean
  isExchanging: boolean
  /** A seat in the basket is chosen for a change of price type. */
  lineIsChosen: boolean
  /** The venue has more price types than there are function keys. */
  hasMorePrices: boolean
  /** The event on the screen has begun, and another one can be offered. */
  hasNext: boolean
  /** What the event on the screen sells: numbered seats (beside which there may be standing places), or none. */
  inventory: 'none' | 'standing' | 'seated'
}
