import { create } from 'zustand'
import { useShallow } from 'zustand/shallow'
import type { Price } from '#shared/events/event'
import type { SeatingExplanation } from '#shared/selling/why-best'
import { exchangeInForce } from '../../sale/exchange/exchange-store'
import { currentBill, notify, undoing, useExchange, useNotice, useTill } from '../../sale/page-till'
import type { CurrentSale } from '../../sale/payment/sale'
import type { PlaceId } from '../../sale/rules/places'
import { isTillInUse } from '../../sale/till-store'
import { clearFilter, useMapFilter } from '../../seat-map/occupancy/filter'
import { allOf } from '../../stores/follow-feed'
import { counterText } from '../../ui/text'

/** The seats chosen by the price keys. Each further key press moves the group to the best available seats for its new size. */
export interface SeatGroup {
  eventId: string
  ticketType: string
  places: readonly PlaceId[]
  /** How many of the places were requested as wheelchair places. */
  accessible: number
  /** Seats that this party was offered earlier and turned down. */
  passed: readonly (readonly PlaceId[])[]
  /** How the seats were arranged when they were held, and why they were chosen. */
  seating: SeatingExplanation
}

/**
 * Price key presses that have not been sent to the terminal yet. Presses made while a hold request is in flight are sent
 * together when it finishes.
 */
export interface Gathering {
  eventId: string
  ticketType: string
  priceTypes: readonly string[]
  accessible: number
  /** How many wheelchair places were requested earlier but were not available. */
  lacking?: number | undefined
  /** What the basket calls these seats while they are pending, even if another event is opened in the meantime. */
  names: { eventName: string; eventStart: string; ticketName: string; prices: readonly Price[] }
}

/** The cashier's selections and typed input. None of it is sent to the terminal. */
export interface DeskState {
  /** The id of the ticket type that the price keys sell. Undefined means the first one on sale. */
  ticketType: string | undefined
  /** The digits typed so far: a ticket count or the cash received. */
  typed: string
  group: SeatGroup | undefined
  gathering: Gathering | undefined
  /** Batches of key presses that are queued or in flight. Each is kept until the basket has its seats, or it is refused. */
  asking: readonly Gathering[]
  /** The seat selected in the basket. The next price key changes its price type. */
  line: PlaceId | undefined
  /** Whether the list of price types without a dedicated key is open. */
  isMorePrices: boolean
  /** Whether the seat map has keyboard focus, in which case Enter selects a seat instead of completing the sale. */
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

/** The price key presses whose seats are not in the basket yet. They are displayed, but are never part of the bill. */
export const usePendingSeats = (): readonly Gathering[] =>
  useDesk(useShallow(({ asking, gathering }) => (gathering ? [...asking, gathering] : asking)))

/** Whether cash has been typed for a total that pending seats will still raise, so that the change is not known yet. */
export const useIsChangePending = (): boolean =>
  useDesk(({ typed, asking, gathering }) => typed !== '' && (asking.length > 0 || gathering !== undefined))

export const clearDigits = (): void => useDesk.setState({ typed: '' })

/** Clears the choices made for the previous event. */
export function clearChoice({ keepsNotice = false } = {}): void {
  const { typed, asking, isWalking } = useDesk.getState()
  // Tickets that are added to a reservation default to the reservation's zone, and a wheelchair party to that of its space.
  const { order, places } = exchangeInForce(useExchange.getState()) ?? {}
  const space = currentBill().exchange?.given.find(line => line.seatKind === 'wheelchair')
  const ticketType = (places?.length === 0 ? order?.lines[0] : space)?.ticketType
  useDesk.setState({ ...clearDesk, ticketType, typed, asking, isWalking })
  if (!keepsNotice) notify(undefined)
}

const isDeclined = (sale: CurrentSale) => sale.step === 'device' && sale.is === 'declined'

/** Keeps the desk in sync with the till. @returns a function that unsubscribes */
export function followTill(onNextCustomer: (last: readonly string[]) => void): () => void {
  const stops = [
    useTill.subscribe((now, before) => {
      // Clear the typed digits when their sale ends.
      if (isTillInUse(before) && !isTillInUse(now)) clearDigits()
      // Also clear any notice about that sale's seats, or about why a key had no effect during it.
      const { what = '', isOfSeats } = useNotice.getState().notice ?? {}
      const isOfSale = isOfSeats || Object.values<string>(counterText.keyNeeds).includes(what)
      if (isOfSale && isTillInUse(before) && !isTillInUse(now)) notify(undefined)
      // Digits typed after a declined card are the cash paid instead. Clear them when the card is retried or the sale
      // completes.
      if (isDeclined(before.sale) && !isDeclined(now.sale)) clearDigits()
      // Digits typed with an empty basket are a ticket count. If no price key used them, they must not be taken as cash
      // received.
      const isByPriceKey = now.picks.length + useDesk.getState().asking.length > 0
      if (!isTillInUse(before) && isTillInUse(now) && !isByPriceKey) clearDigits()
      if (before.orderId !== undefined && now.orderId === undefined && !isTillInUse(now)) {
        const { ticketType } = useDesk.getState()
        onNextCustomer(ticketType === undefined ? [] : [ticketType])
      }
    }),
    useExchange.subscribe((now, before) => {
      if (exchangeInForce(now) && !exchangeInForce(before)) clearChoice()
    }),
    // A price key or a digit starts the next sale, so dismiss the prompt for undoing the last sale.
    useDesk.subscribe((now, before) => {
      if (now.gathering !== before.gathering && now.gathering) undoing.goOn()
      if (now.typed.length > before.typed.length) undoing.goOn()
    }),
    // The map must never highlight one zone while the price keys sell another.
    useDesk.subscribe((now, before) => {
      if (now.ticketType !== before.ticketType && useMapFilter.getState().filter?.by === 'zones')
        clearFilter()
    }),
  ]
  return allOf([...stops, clearDigits])
}
