import type { Inventory } from '#shared/events/contract'
import type { Guest, HouseSeatsOfEvent } from '#shared/house-seats/contract'
import { usualHoldRules } from '#shared/house-seats/rules'
import { rangesOf } from '#shared/selling/block'

const guests: Guest[] = ['Ada Lovelace', 'Jonas Öztürk', 'Mira Weiß'].map((name, n) => ({
  orderId: `guest-${n}`,
  name,
  host: 'Nordlicht',
  byName: 'Ines Calder',
  isFree: true,
  places: [2 * n + 1, 2 * n + 2].map(slot => ({
    areaId: 'parkett',
    areaName: 'Parkett',
    slot,
    placeLabel: `Row G, seat ${slot}`,
  })),
}))

/** The gallery's canned responses for a recorded venue's holds and guest lists. */
export function houseSeatsAnswers({ areas }: Inventory) {
  const holds = areas.flatMap(({ area: { areaId }, blocks = {} }) => {
    const [why] = Object.values(blocks)
    const ranges = rangesOf(Object.keys(blocks).map(slot => ({ areaId, slot: Number(slot) })))
    return why ? { why, ranges, due: ranges } : []
  })
  return {
    'holds.list': { holds, rules: usualHoldRules, otherDates: 3 } satisfies HouseSeatsOfEvent,
    'holds.guests': { guests },
  }
}
