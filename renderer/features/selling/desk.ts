import { create } from 'zustand'
import type { SeatingExplanation } from '#shared/selling/why-best'
import { exchangeInForce } from '../../sale/exchange/exchange-store'
import { notify, undoing, useExchange, useNotice, useTill } from '../../sale/page-till'
import type { CurrentSale } from '../../sale/payment/sale'
import type { PlaceId } from '../../sale/rules/places'
import { isTillInUse } from '../../sale/till-store'
import { allOf } from '../../stores/follow-feed'
import { counterText } from '../../ui/text'

/** Seats that the price keys chose. The next key moves the group to the best seats for its new size. */
export interface SeatGroup {
  eventId: string
  ticketType: string
  places: readonly PlaceId[]
  /** How many of the places were requested as wheelchair places. */
  accessible: number
  /** Other seats that the same party was shown before, and gave back. */
  passed: readonly (readonly PlaceId[])[]
  /** The seats' arrangement when they were held, and why they were chosen. */
  seating: SeatingExplanation
}

/** Price key presses not yet sent to the terminal. Presses during a hold are sent together after it. */
export interface Gathering {
  eventId: string
  ticketType: string
  priceTypes: readonly string[]
  accessible: number
  /** How many wheelchair places were requested earlier but were not available. */
  lacking?: number | undefined
}

/** The cashier's choices and typed input. The terminal knows none of it. */
export interface DeskState {
  /** The ticket type the price keys belong to, by its id; undefined: the first one on sale. */
  ticketType: string | undefined
  /** The digits typed so far: a ticket count or the cash received. */
  typed: string
  group: SeatGroup | undefined
  gathering: Gathering | undefined
  /** Gatherings that are queued or sent, until the basket shows the answer. */
  asking: readonly Gathering[]
  /** The seat in the basket whose price type the next price key changes. */
  line: PlaceId | undefined
  /** The list of the price types that have no key of their own is open. */
  isMorePrices: boolean
  /** The keyboard is in the seat map: Enter takes seats instead of selling. */
  isWalking: boolean
}

const clearDesk: DeskState = {
  ticketType: undefined,
  typed: '',
  group: undefined,
  gathering: undefined,
  asking: [],
  line: undefined,
  isMorePrices: false,
  isWalking: false,
}

export const useDesk = create<DeskState>(() => clearDesk)

export const clearDigits = (): void => useDesk.setState({ typed: '' })

/** Clears the choices made for the previous event. */
export function clearChoice(): void {
  const { typed, asking, isWalking } = useDesk.getState()
  // A reservation gets more tickets in its own zone.
  const { order, places } = exchangeInForce(useExchange.getState()) ?? {}
  const ticketType = places?.length === 0 ? order?.lines[0]?.ticketType : undefined
  useDesk.setState({ ...clearDesk, ticketType, typed, asking, isWalking })
  notify(undefined)
}

const isDeclined = (sale: CurrentSale) => sale.step === 'device' && sale.is === 'declined'

/** Keeps the desk in step with the till. @returns how to stop it */
export function followTill(onNextCustomer: () => void): () => void {
  const stops = [
    useTill.subscribe((now, before) => {
      // Digits end with their sale.
      if (isTillInUse(before) && !isTillInUse(now)) clearDigits()
      // So does the reason why a key did nothing in it.
      const isWhyNot = Object.values<string>(counterText.keyNeeds).includes(
        useNotice.getState().notice?.what ?? '',
      )
      if (isWhyNot && isTillInUse(before) && !isTillInUse(now)) notify(undefined)
      // After a declined card they were the cash instead, and end when the card is asked again or the sale is made.
      if (isDeclined(before.sale) && !isDeclined(now.sale)) clearDigits()
      // At an empty basket they were a count. If no price key has used it, it must not become the guest's cash.
      const isByPriceKey = now.picks.length + useDesk.getState().asking.length > 0
      if (!isTillInUse(before) && isTillInUse(now) && !isByPriceKey) clearDigits()
      if (before.orderId !== undefined && now.orderId === undefined && !isTillInUse(now)) onNextCustomer()
    }),
    useExchange.subscribe((now, before) => {
      if (exchangeInForce(now) && !exchangeInForce(before)) clearChoice()
    }),
    // A price key or a digit is for the next sale, so it cancels the question whether to undo the last one.
    useDesk.subscribe((now, before) => {
      if (now.gathering !== before.gathering && now.gathering) undoing.goOn()
      if (now.typed.length > before.typed.length) undoing.goOn()
    }),
  ]
  return allOf([...stops, clearDigits])
}
