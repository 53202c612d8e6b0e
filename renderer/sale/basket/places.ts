import { isRefusal } from '#shared/contract/refusals'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Basket, PlaceSelection } from '#shared/selling/contract'
import { placeLost } from '#shared/selling/rivals'
import { isNumbered } from '../rules/bill'
import type { SeatChoice } from '../rules/notices'
import { type PickedTickets, sameKind, wantedOf, withoutPick, withPick } from '../rules/picks'
import { type PlaceId, placeOf } from '../rules/places'
import { createMessages, type PlacesOptions } from './messages'

export type { SeatChoice }

/** Actions for picking and holding places. They do nothing while a sale is being paid or checked. */
export function createPlaces(options: PlacesOptions) {
  const { till, selling, shown, notify, areFewLeft } = options
  const { inTurn, hold, holdPicks, drop, lines, settled } = createMessages(options)
  const isOpen = () => till.getState().sale.step === 'open'

  return {
    /** Holds a seat, or releases it if it is already held. */
    toggleSeat(seat: SeatChoice) {
      const { asked } = till.getState()
      if (!isOpen() || asked.some(request => isSamePlace(request, seat))) return settled()
      if (lines().some(line => isSamePlace(line, seat))) return drop([seat])
      const { eventId, areaId, slot, ticketType, priceType } = seat
      return hold([{ pick: 'slot', eventId, areaId, slot, ticketType, priceType }])
    },

    /** Holds whichever of `seats` are available, in one step. `onHeld` receives the places that other tills took first. */
    holdFree(seats: readonly SeatChoice[], onHeld: (taken: readonly PlaceId[]) => void) {
      if (!isOpen()) return settled()
      const taken: PlaceId[] = []
      const wanted = seats.map(
        (seat): PlaceSelection => ({
          pick: 'slot',
          ...placeOf(seat),
          ticketType: seat.ticketType,
          priceType: seat.priceType,
        }),
      )
      // Wait until the displayed basket includes these seats, since the next key depends on them.
      const tell = (basket: Basket) => shown(basket).then(() => onHeld(taken))
      return hold(wanted, [], undefined, tell, holdingTheFree(options, taken))
    },

    /** Holds blocked places. `unblock` receives the basket's ids and sends the step that moves the house seats into the basket. */
    holdBlocked(
      seats: readonly SeatChoice[],
      unblock: (ids: { basketId: string; orderId: string }) => Promise<Basket>,
    ) {
      if (!isOpen()) return settled()
      if (till.getState().picks.length > 0) void holdPicks()
      return hold(
        seats.map(seat => ({ pick: 'slot', ...seat })),
        [],
        undefined,
        undefined,
        ({ basketId, orderId }) => unblock({ basketId, orderId }),
      )
    },

    /** Holds `wanted` and releases `instead` in one step. The till stays busy until `onHeld` has finished. */
    exchange(
      wanted: readonly PlaceSelection[],
      instead: readonly PlaceId[],
      onHeld: (basket: Basket) => unknown,
    ) {
      return isOpen() ? hold(wanted, [], instead, onHeld) : settled()
    },

    /** Changes the ticket type and price type of held places. */
    retype(held: readonly PlaceId[], ticketType: string, priceType: string) {
      const { basketId } = till.getState()
      if (!isOpen() || basketId === undefined || held.length === 0) return settled()
      return inTurn(lines(), [], async () => {
        await shown(await selling.retype({ basketId, places: held.map(placeOf), ticketType, priceType }))
      })
    },

    /** Adds general admission places. They are held if a basket is open, and otherwise only picked. */
    add(more: PickedTickets) {
      if (!isOpen()) return settled()
      const { basketId, picks } = till.getState()
      const both = withPick(picks, more)
      if (basketId === undefined && !areFewLeft(both)) {
        notify(undefined)
        till.setState({ picks: both })
        return settled()
      }
      // Hold the earlier picks separately, so that they are kept even if the new places are sold out.
      if (picks.length > 0) void holdPicks()
      return hold(wantedOf([more]))
    },

    /** Holds the picks once only a few places are left, because other tills may have sold places since they were picked. */
    holdLast() {
      const { picks, underWay } = till.getState()
      return isOpen() && underWay === 0 && picks.length > 0 && areFewLeft(picks) ? holdPicks() : settled()
    },

    /** Removes `count` tickets of one kind, most recently added first. */
    takeAway(kind: Pick<PickedTickets, 'eventId' | 'ticketType' | 'priceType'>, count = 1) {
      if (!isOpen()) return settled()
      const { picks } = till.getState()
      if (picks.some(pick => sameKind(pick, kind))) {
        notify(undefined)
        till.setState({ picks: withoutPick(picks, kind, count) })
        return settled()
      }
      return drop(
        lines()
          .filter(line => sameKind(line, kind))
          .slice(-count),
      )
    },

    /** Resolves when all requests so far have completed. */
    settled,

    drop: (places: readonly PlaceId[]) => (isOpen() ? drop(places) : settled()),

    /** Releases the basket and clears the picks and the goods. */
    releaseAll() {
      if (!isOpen()) return settled()
      const { basketId } = till.getState()
      till.setState({ picks: [], goods: [] })
      if (basketId === undefined) {
        notify(undefined)
        till.setState({ orderId: undefined })
        return settled()
      }
      return inTurn(
        lines(),
        lines().map(line => ({ ...placeOf(line), doing: 'drop' as const })),
        async () => {
          await selling.release({ basketId })
          till.setState({ basketId: undefined, orderId: undefined })
        },
      )
    },

    /** Holds the tickets of an ended basket again: the same seats, and the same number of general admission places. */
    holdAgain(again: readonly TicketLine[]) {
      return isOpen() ? hold(wantedAgain(again), again) : settled()
    },
  }
}

function wantedAgain(again: readonly TicketLine[]): PlaceSelection[] {
  const seats = again.filter(isNumbered).map(line => ({
    pick: 'slot' as const,
    ...placeOf(line),
    ticketType: line.ticketType,
    priceType: line.priceType,
  }))
  const counts = new Map<string, PlaceSelection & { pick: 'any' }>()
  for (const { eventId, ticketType, priceType } of again.filter(line => !isNumbered(line))) {
    const name = JSON.stringify([eventId, ticketType, priceType])
    const count = (counts.get(name)?.count ?? 0) + 1
    counts.set(name, { pick: 'any', eventId, ticketType, priceType, count })
  }
  return [...seats, ...counts.values()]
}

/** Returns a hold function that retries without the seats that other tills took first, and adds those seats to `taken`. */
function holdingTheFree({ till, selling }: PlacesOptions, taken: PlaceId[]): typeof selling.hold {
  return async input => {
    for (;;) {
      const wanted = input.wanted.filter(
        want => want.pick !== 'slot' || !taken.some(place => isSamePlace(place, want)),
      )
      try {
        return await selling.hold({ ...input, wanted })
      } catch (failure) {
        const more = isRefusal(failure, 'SEAT_TAKEN') ? failure.data.taken.map(placeLost) : []
        const isAnyLeft = wanted.some(
          want => want.pick !== 'slot' || !more.some(place => isSamePlace(place, want)),
        )
        if (more.length === 0 || !isAnyLeft) throw failure
        taken.push(...more.map(placeOf))
        // Stop showing the taken seats as requested.
        till.setState(state => ({
          asked: state.asked.filter(request => !more.some(place => isSamePlace(place, request))),
        }))
      }
    }
  }
}
