import { useMemo } from 'react'
import {
  chosenOffer,
  offersOf,
  type PriceKey,
  priceKeys,
  type TicketOffer,
  usualOffer,
} from '../../sale/rules/offers'
import { type InventoryFacts, type PlannedInventory, useInventory } from '../../stores/inventory'
import { timeZoneNow } from '../../stores/terminal'
import { venueNow } from '../../ui/dates'
import { useNow } from '../../ui/use-now'
import { useDesk } from './desk'

/**
 * The displayed event's offers, including the offer that the price keys sell. Actions receive the full inventory.
 * Components that render tickets and keys receive the inventory without its places, which change many times a second.
 */
export interface EventSelection<H extends InventoryFacts = PlannedInventory> {
  inventory: H
  offers: readonly TicketOffer[]
  chosen: TicketOffer | undefined
  /** The price types for F1 to F8, followed by the remaining price types, which are shown in a list. */
  keys: readonly PriceKey[]
}

/** Sales open and close at set times; the screen checks the clock at this interval. */
const lookEveryMs = 10_000

function choiceOf(
  inventory: PlannedInventory,
  ticketType: string | undefined,
  nowMs: number,
): EventSelection {
  const offers = offersOf(inventory, nowMs, timeZoneNow())
  const chosen = chosenOffer(offers, ticketType)
  return { inventory, offers, chosen, keys: priceKeys(offers, inventory.priceTypes) }
}

/** The current choice, or undefined if no event is displayed. */
export function currentChoice(): EventSelection | undefined {
  const state = useInventory.getState()
  return state.status === 'shown'
    ? choiceOf(state.inventory, useDesk.getState().ticketType, venueNow())
    : undefined
}

/** Resets the choice to the event's default offer, so that the previous customer's zone does not carry over. */
export function chooseUsual(last?: readonly string[]): void {
  const choice = currentChoice()
  // Pin the choice, so that it stays even if a ticket type closes.
  useDesk.setState({ ticketType: choice && usualOffer(choice.inventory, choice.offers, last)?.type.type })
}

/** `currentChoice` as a hook. `offers` stays the same object while nothing about the tickets changes. */
export function useChoice(inventory: InventoryFacts): EventSelection<InventoryFacts> {
  const ticketType = useDesk(state => state.ticketType)
  const now = useNow(lookEveryMs)
  const { event, ticketTypes } = inventory
  const offers = useMemo(
    () => offersOf({ event, ticketTypes }, now, timeZoneNow()),
    [event, ticketTypes, now],
  )
  const chosen = chosenOffer(offers, ticketType)
  return { inventory, offers, chosen, keys: priceKeys(offers, inventory.priceTypes) }
}
