import { useCallback, useMemo } from 'react'
import { useTill } from '../../../sale/page-till'
import { gridIndexOf } from '../../../seat-map/grid-index'
import { createBoard } from '../../../seat-map/occupancy/board'
import { isSomeoneElses, look } from '../../../seat-map/occupancy/looks'
import { zoneColour } from '../../../seat-map/palette'
import { areaOf } from '../../../seat-plan/plan'
import { parkedWith } from '../../../stores/aside'
import { type InventoryFacts, useSeatPlan } from '../../../stores/inventory'
import { useTerminal } from '../../../stores/terminal'
import { loadedBeside } from '../../../ui/loaded-later'
import { answersQuestion } from '../../../ui/one-press'
import { canChange, toggleSeat } from '../acts'
import { useChoice } from '../choice'
import { behindKeys } from '../keys/in-turn'
import { askAboutBlocked } from '../seat-map/blocked-seats'
import type { ChosenSeats } from '../seat-map/choosing'
import { currentSeats } from '../seat-map/current-map'
import { describeSeat } from '../seat-map/describe'
import { endInWords } from '../seat-map/hold-end'
import { SeatMap } from '../seat-map/seat-map'
import { takeSeats } from '../seat-map/take-seats'
import { useLiveBoard } from './live-board'
import { OfferChips } from './offer-chips'
import { seatOffersOf } from './seat-offers'

const SeatCard = loadedBeside('SeatCard', () => import('../seat-map/seat-card'))

/** This component does not read seat states, so a seat change redraws only that seat and its counts. */
export function SeatedEvent({ inventory }: { inventory: InventoryFacts }) {
  const { event, zones } = inventory
  const choice = useChoice(inventory)
  const { plan, grid, board } = usePlan()
  const { offers } = choice
  useLiveBoard(board, event.eventId, offers)
  const terminalId = useTerminal(state => state.welcome?.terminalId)
  const isChecking = useTill(state => state.sale.step === 'checking')

  const seatOffers = useMemo(() => seatOffersOf(plan.zones, offers), [plan, offers])
  const zoneColours = useMemo(
    () =>
      plan.zones.map(zone => zoneColour(seatOffers.findIndex(seatOffer => seatOffer.zones.includes(zone)))),
    [plan, seatOffers],
  )
  const describe = useCallback(
    (index: number) =>
      describeSeat(
        {
          board,
          offers,
          zones,
          currency: event.currency,
          terminalId,
          untilOf: why => endInWords(board.holdRules, why, event.start),
        },
        index,
      ),
    [board, offers, zones, event.currency, event.start, terminalId],
  )
  const placeOf = (index: number) => ({
    eventId: event.eventId,
    areaId: areaOf(plan, index).areaId,
    slot: plan.slot[index] ?? 0,
  })
  const toggle = (index: number) => toggleSeat(placeOf(index), plan.zones[plan.zone[index] ?? 0] ?? '')
  const choose = (index: number) => {
    const seatLook = board.looks[index]
    if (!isSomeoneElses(seatLook) && !parkedWith(placeOf(index))) return toggle(index)
    // A double press of Enter must not leave the counter for the order.
    answersQuestion()
    currentSeats()?.showCard(index)
    if (seatLook === look.blocked && canChange()) askAboutBlocked(event.eventId, { board, describe }, [index])
  }
  return (
    <>
      <OfferChips choice={choice} seatOffers={seatOffers} />
      <SeatMap
        // The map tracks seats by index, so remount it when the sections change.
        key={plan.areas.map(({ about }) => `${about.sectionId} ${about.version}`).join()}
        plan={plan}
        grid={grid}
        board={board}
        zoneColours={zoneColours}
        describe={describe}
        onToggle={index => behindKeys(() => choose(index))}
        cardOf={(index, close) => (
          <SeatCard
            {...{ board, describe, index }}
            place={placeOf(index)}
            onTake={() => behindKeys(() => toggle(index))}
            onClose={close}
          />
        )}
        onTake={(chosen: ChosenSeats) => behindKeys(() => takeSeats(event.eventId, plan, chosen))}
        hasUnknown={isChecking}
      />
    </>
  )
}

/** The displayed event's plan, grid index and board. The objects are stable until the next snapshot. */
function usePlan() {
  const plan = useSeatPlan()
  return useMemo(() => ({ plan, grid: gridIndexOf(plan), board: createBoard(plan) }), [plan])
}
