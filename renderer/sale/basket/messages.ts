import type { TerminalClient } from '#shared/contract/index'
import { isRefusal } from '#shared/contract/refusals'
import { partyOf } from '#shared/events/price-terms'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Basket, PlaceSelection } from '#shared/selling/contract'
import { mayStillOpen } from '../../transport/failures'
import type { Elsewhere } from '../rules/elsewhere'
import type { NearSeat } from '../rules/nearest-seats'
import {
  type Failed,
  type Notice,
  noticeOf,
  releasedNotice,
  type SeatChoice,
  viewNotice,
} from '../rules/notices'
import { type PickedTickets, wantedOf } from '../rules/picks'
import { type PlaceId, placeOf } from '../rules/places'
import { type PlaceRequest, saleIds, stillAsked, type TillStore } from '../till-store'
import { refusedPresses } from './refused-presses'

export interface PlacesOptions {
  till: TillStore
  selling: Pick<TerminalClient['selling'], 'hold' | 'retype' | 'drop' | 'release'>
  /** This page's basket, from the terminal's feed. */
  basket: () => Basket | undefined
  /** Resolves when the screen shows the basket that the terminal returned. */
  shown: (basket: Basket) => Promise<void>
  notify: (notice: Notice | undefined) => void
  /** Available seats to offer instead of a taken seat, nearest first. */
  nearest: (gone: PlaceId) => NearSeat[]
  /** The venue's time zone. */
  timeZone: () => string
  /** Whether so few places are left that the picks must be held immediately. */
  areFewLeft: (picks: readonly PickedTickets[]) => boolean
  /** Finds alternatives when too few of the requested places are left. `own` lists the places already in the basket. */
  elsewhere: (wanted: readonly PlaceSelection[], own: readonly PlaceId[]) => Promise<Elsewhere[]>
}

/** Sends a basket's requests one at a time, in click order. */
export function createMessages(options: PlacesOptions) {
  const { till, selling, basket, shown, notify, nearest, elsewhere, timeZone } = options
  let queue = Promise.resolve()
  const withRefused = refusedPresses()

  const lines = () => basket()?.lines ?? []

  /** Queues `work` after earlier requests. A refusal becomes a notice about the tickets in `about`. */
  function inTurn(
    about: readonly TicketLine[],
    asked: Omit<PlaceRequest, 'answered'>[],
    work: () => Promise<void>,
    otherwise: (
      failure: unknown,
    ) => Promise<Pick<Failed, 'nearest' | 'elsewhere' | 'asked'>> = async () => ({}),
  ) {
    notify(undefined)
    till.setState(state => ({
      underWay: state.underWay + 1,
      asked: [...state.asked, ...asked.map(request => ({ ...request, answered: false }))],
    }))
    const refers = (candidate: PlaceId) => asked.some(place => isSamePlace(place, candidate))
    queue = queue.then(async () => {
      try {
        await work()
        till.setState(state => ({
          asked: stillAsked(
            state.asked.map(request => (refers(request) ? { ...request, answered: true } : request)),
            lines(),
          ),
        }))
      } catch (failure) {
        till.setState(state => ({ asked: state.asked.filter(request => !refers(request)) }))
        if (isRefusal(failure, 'HOLD_EXPIRED') && !basket()) till.setState({ basketId: undefined })
        notify({ ...noticeOf({ failure, lines: about, ...(await otherwise(failure)) }), stopsEnter: true })
      } finally {
        till.setState(state => ({ underWay: state.underWay - 1 }))
      }
    })
    return queue
  }

  /**
   * Holds `wanted` together with all the picked places, because a basket is held as a whole.
   * @param instead places to release, or to hold again, in the same step
   */
  function hold(
    wanted: readonly PlaceSelection[],
    about: readonly TicketLine[] = [],
    instead?: readonly PlaceId[],
    onHeld: (basket: Basket) => unknown = shown,
    ask = selling.hold,
    /** The tickets to find alternatives for, if too few places are left. */
    request = wanted,
  ) {
    const askedAtMs = performance.now()
    const asked = wanted.flatMap(want =>
      want.pick === 'slot' ? [{ ...placeOf(want), doing: 'hold' as const }] : [],
    )
    return inTurn(
      about.length > 0 ? about : lines(),
      asked,
      async () => {
        const { picks } = till.getState()
        // The picks were removed while this hold was queued.
        if (picks.length + wanted.length === 0) return
        const ids = saleIds(till)
        const staying = lines().filter(line => !instead?.some(place => isSamePlace(place, line)))
        try {
          const held = await ask({
            ...ids,
            wanted: [...wantedOf(picks), ...wanted],
            ...(instead && { instead: instead.map(placeOf) }),
          })
          if (till.getState().picks.length > 0) till.setState({ picks: [] })
          // The notice also blocks any Enter that the cashier pressed before these seats were visible.
          const view = viewNotice(held.lines.filter(line => !staying.some(place => isSamePlace(place, line))))
          if (view) notify(view)
          await onHeld(held)
          for (const own of held.released ?? []) notify(releasedNotice(own, timeZone()))
        } catch (failure) {
          // If the basket did not open, discard its id, unless there is still a chance that it will open.
          if (mayStillOpen(failure)) till.setState({ picks: [] })
          else if (!basket()) till.setState({ basketId: undefined })
          throw failure
        }
      },
      async failure => {
        const seat = soleSeat(wanted)
        const own = lines().filter(line => instead?.some(place => isSamePlace(place, line)))
        return {
          asked: request[0]?.pick === 'any' ? request[0] : undefined,
          nearest: seat ? insteadOf(seat) : [],
          elsewhere: isRefusal(failure, 'SOLD_OUT')
            ? await elsewhere(withRefused(request, own, askedAtMs), instead ?? [])
            : [],
        }
      },
    )
  }

  /** Holds the picked places. If they are sold out, removes them, so that the total includes only tickets that can be sold. */
  function holdPicks() {
    const { picks } = till.getState()
    const ask: typeof selling.hold = async input => {
      try {
        return await selling.hold(input)
      } catch (failure) {
        if (isRefusal(failure, 'SOLD_OUT')) till.setState({ picks: [] })
        throw failure
      }
    }
    return hold([], [], undefined, undefined, ask, wantedOf(picks))
  }

  /** The alternatives to a taken seat: the same ticket on the nearest available seats. */
  function insteadOf(seat: SeatChoice) {
    const { ticketType, priceType } = seat
    return nearest(seat).map(near => ({ ...near, ticketType, priceType }))
  }

  /** Releases these places, each with the rest of its party or season ticket. */
  function drop(places: readonly PlaceId[]) {
    const { basketId } = till.getState()
    if (basketId === undefined || places.length === 0) return queue
    const parties = lines().flatMap(line =>
      (line.party || line.season) && places.some(place => isSamePlace(place, line))
        ? partyOf(lines(), line)
        : [],
    )
    const others = places.filter(place => !parties.some(line => isSamePlace(line, place)))
    const plain = [...others, ...new Set(parties)].map(placeOf)
    return inTurn(
      lines(),
      plain.map(place => ({ ...place, doing: 'drop' as const })),
      async () => {
        const answer = await selling.drop({ basketId, places: plain })
        if (answer.basket) await shown(answer.basket)
        else till.setState({ basketId: undefined })
      },
    )
  }

  return { inTurn, hold, holdPicks, drop, lines, settled: () => queue }
}

/** The requested seat, if the request is for exactly one specific seat. */
function soleSeat([first, ...others]: readonly PlaceSelection[]): SeatChoice | undefined {
  if (first?.pick !== 'slot' || others.length > 0) return undefined
  return { ...placeOf(first), ticketType: first.ticketType, priceType: first.priceType }
}
