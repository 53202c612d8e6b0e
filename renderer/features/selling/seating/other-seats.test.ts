import { expect, it } from 'vitest'
import type { Event } from '#shared/events/event'
import { planOfInventory } from '../../../seat-plan/plan'
import { hallArea, hallSection } from '../../../testing/hall'
import { nextSeats, type PartySeating, seatsBefore } from './other-seats'

/** An inventory with one section and the given slot `states`. */
function inventoryOf(rows: number[], states: string) {
  const areas = [hallArea(hallSection({ sectionId: 'stalls', rows, at: [0, 0] }), states)]
  const inventory = { event: { eventId: 'event' } as Event, areas, stages: [], ticketTypes: [] }
  return { ...inventory, plan: planOfInventory(inventory) }
}

const party = (slots: number[], passed: number[][] = []): PartySeating => {
  const at = (all: number[]) => all.map(slot => ({ eventId: 'event', areaId: 'stalls', slot }))
  return { places: at(slots), accessible: 0, passed: passed.map(at) }
}
const slotsOf = (found: ReturnType<typeof nextSeats>) => found?.places.map(({ slot }) => slot)

it('cycles through the pairs, skips those already turned down, and wraps around after the last', () => {
  // Three pairs of seats, separated by sold seats. The party has the first pair.
  const inventory = inventoryOf([8], 'hhs..s..')
  const seen = new Set<string>()
  let now = party([0, 1])
  for (let step = 0; step < 2; step++) {
    const next = nextSeats(inventory, now, ['A'])
    expect(next?.passed).toHaveLength(step + 1)
    now = { ...now, ...next }
    seen.add(String(slotsOf(next)))
  }
  expect(seen).toEqual(new Set(['3,4', '6,7']))
  expect(nextSeats(inventory, now, ['A'])?.passed).toEqual([])
})

it('returns to the previous seats if they are all still available', () => {
  const now = party(
    [6, 7],
    [
      [0, 1],
      [3, 4],
    ],
  )
  expect(slotsOf(seatsBefore(inventoryOf([8], '..s..shh'), now))).toEqual([3, 4])
  expect(slotsOf(seatsBefore(inventoryOf([8], '..ss.shh'), now))).toEqual([0, 1])
  expect(seatsBefore(inventoryOf([8], 's.ss.shh'), now)).toBeUndefined()
})

it('does not split a party that sits together', () => {
  expect(
    nextSeats(inventoryOf([4, 1, 1, 1, 4], 'hhs.' + 'sss' + '.sss'), party([0, 1]), ['A']),
  ).toBeUndefined()
})
