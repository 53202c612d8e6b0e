import { useLayoutEffect, useMemo } from 'react'
import type { BlockWhy } from '#shared/selling/block'
import { offersOf } from '../../sale/rules/offers'
import { gridIndexOf } from '../../seat-map/grid-index'
import { createBoard } from '../../seat-map/occupancy/board'
import { type AreaPlace, look } from '../../seat-map/occupancy/looks'
import { zoneColour } from '../../seat-map/palette'
import { seatAt } from '../../seat-plan/plan'
import type { PlannedInventory } from '../../stores/inventory'
import { timeZoneNow } from '../../stores/terminal'
import { venueNow } from '../../ui/dates'
import { laterText } from '../../ui/text/later'
import { seatOffersOf } from '../selling/event/seat-offers'
import { describeSeat } from '../selling/seat-map/describe'
import { endInWords } from '../selling/seat-map/hold-end'
import { SeatMap } from '../selling/seat-map/seat-map'
import { placeOfSeat, withPlaces } from './selection'

/** The counter's map, except that a click selects a seat without claiming it. */
export function HoldMap(props: {
  inventory: PlannedInventory
  selected: readonly AreaPlace[]
  onSelect(places: readonly AreaPlace[]): void
}) {
  const { inventory, selected, onSelect } = props
  const { plan, areas, event, zones, ticketTypes, holdRules } = inventory
  const { grid, board } = useMemo(() => ({ grid: gridIndexOf(plan), board: createBoard(plan) }), [plan])
  const offers = useMemo(
    () => offersOf({ event, ticketTypes }, venueNow(), timeZoneNow()),
    [event, ticketTypes],
  )
  const zoneColours = useMemo(() => {
    const seatOffers = seatOffersOf(plan.zones, offers)
    return plan.zones.map(zone =>
      zoneColour(seatOffers.findIndex(seatOffer => seatOffer.zones.includes(zone))),
    )
  }, [plan, offers])
  // Seats can be held before they go on sale, so every zone is treated as open.
  useLayoutEffect(
    () =>
      board.update({
        areas,
        holdRules,
        ours: selected,
        asked: [],
        unknown: [],
        zonesOnSale: new Set(board.plan.zones),
      }),
    [board, areas, holdRules, selected],
  )
  const untilOf = (why: BlockWhy) => endInWords(board.holdRules, why, event.start)
  const isSelected = (index: number) => board.looks[index] === look.ours
  const add = (seats: readonly number[]) =>
    onSelect(
      withPlaces(
        inventory,
        selected,
        seats.map(index => placeOfSeat(plan, index)),
      ),
    )
  return (
    <SeatMap
      key={plan.areas.map(({ about }) => `${about.sectionId} ${about.version}`).join()}
      {...{ plan, grid, board, zoneColours }}
      describe={index => ({
        ...describeSeat(
          { board, offers, zones, currency: event.currency, terminalId: undefined, untilOf },
          index,
        ),
        ...(isSelected(index) && { state: laterText.houseSeatsText.selectedSeat }),
      })}
      onToggle={index =>
        isSelected(index) ? onSelect(selected.filter(place => seatAt(plan, place) !== index)) : add([index])
      }
      onTake={({ free, notFree }) => add([...free, ...notFree])}
      hasUnknown={false}
      legend={false}
    />
  )
}
