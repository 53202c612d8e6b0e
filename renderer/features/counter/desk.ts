import { create } from 'zustand'
import type { Seating } from '#shared/domain/why-best'
import { allOf } from '../../stores/follow-feed'
import { exchangeInForce } from '../../till/exchange/exchange-store'
import { notify, undoing, useExchange, useTill } from '../../till/page-till'
import type { PlaceId } from '../../till/rules/places'
import { isTillInUse } from '../../till/till-store'

/** Seats that the price keys chose: the next key moves them to where one more is best. */
export interface Group {
  eventId: string
  ticketType: string
  places: readonly PlaceId[]
  /** Of them, wheelchair places that were asked for. */
  accessible: number
  /** Other seats that the same party was shown before, and gave back. */
  passed: readonly (readonly PlaceId[])[]
  /** How they sat when they were held, and why there. */
  seating: Seating
}

/** Price keys that were pressed and are not asked for yet: quick ones go together. */
export interface Gathering {
  eventId: string
  ticketType: string
  priceTypes: readonly string[]
  accessible: number
  /** Wheelchair places that were asked for before and could not be had. */
  lacking?: number | undefined
}

/** What the cashier has chosen and typed; nothing of it is known to the terminal. */
export interface DeskState {
  /** The ticket type the price keys belong to, by its id; undefined: the first one on sale. */
  ticketType: string | undefined
  /** Digits towards the cash handed over. */
  typed: string
  group: Group | undefined
  gathering: Gathering | undefined
  /** The same once the terminal is to be asked, until the basket shows the answer. */
  asking: readonly Gathering[]
  /** The seat of the basket that the next price key makes another ticket of. */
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

/** Another event is in front of the cashier: what was chosen of the one before does not carry over. */
export function clearChoice(): void {
  const { typed, asking, isWalking } = useDesk.getState()
  useDesk.setState({ ...clearDesk, typed, asking, isWalking })
  notify(undefined)
}

/** Keeps the desk in step with the till. @returns how to stop it */
export function followTill(onNextCustomer: () => void): () => void {
  const stops = [
    useTill.subscribe((now, before) => {
      if (before.orderId !== undefined && now.orderId === undefined && !isTillInUse(now)) onNextCustomer()
    }),
    useExchange.subscribe((now, before) => {
      if (exchangeInForce(now) && !exchangeInForce(before)) clearChoice()
    }),
    // A price key is for the customer in front: the question about the sale before goes.
    useDesk.subscribe((now, before) => {
      if (now.gathering !== before.gathering && now.gathering) undoing.goOn()
    }),
  ]
  return allOf(stops)
}
