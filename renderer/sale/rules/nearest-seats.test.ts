import { expect, it } from 'vitest'
import type { Inventory } from '#shared/events/contract'
import type { Event } from '#shared/events/event'
import { planOfInventory } from '../../seat-plan/plan'
import { hallArea, hallSection } from '../../testing/hall'
import { nearestSeats } from './nearest-seats'

const event = { eventId: 'event' } as Event
const stalls = hallSection({ sectionId: 'stalls', rows: [5, 5], at: [0, 0] })
const gone = { eventId: 'event', areaId: 'stalls', slot: 2 }
const inventoryOf = (areas: Inventory['areas']) => ({
  event,
  areas,
  plan: planOfInventory({ areas, stages: [] }),
})
const labels = (states: string, more: Inventory['areas'] = []) =>
  nearestSeats(inventoryOf([hallArea(stalls, states), ...more]), gone).map(({ label }) => label)

it('offers available seats in the same row first, then the next row', () => {
  expect(labels('..s.......')).toEqual(['A 2', 'A 4', 'B 3'])
  expect(labels('.hssh.....')).toEqual(['B 3', 'B 2', 'B 4'])
})

it('stays in the price zone, even across sections', () => {
  const cheap = hallArea(hallSection({ sectionId: 'side', rows: [1], at: [2, 0], zone: 'B' }))
  const far = hallArea(hallSection({ sectionId: 'circle', rows: [1], at: [0, 9], zone: 'A' }))
  expect(labels('ssssssssss', [cheap, far])).toEqual(['A 1'])
})

it('offers nothing for a seat that belongs to another event or is not on the plan', () => {
  const inventory = inventoryOf([hallArea(stalls)])
  expect(nearestSeats(inventory, { ...gone, eventId: 'other' })).toEqual([])
  expect(nearestSeats(inventory, { ...gone, slot: 99 })).toEqual([])
})
