import { describe, expect, it } from 'vitest'
import { planOfInventory } from '../../seat-plan/plan'
import { hallArea, hallSection } from '../../testing/hall'
import { availabilityIn, placesIn } from './area-counts'

describe('placesIn', () => {
  it('counts the places in the given states across all areas', () => {
    const areas = [{ states: '..hrsb' }, { states: '.ss' }]
    expect(placesIn(areas, '.')).toBe(3)
    expect(placesIn(areas, 's', 'r')).toBe(4)
  })

  it('recounts an area after it changes', () => {
    const area = { states: '..' }
    expect(placesIn([area], '.')).toBe(2)
    expect(placesIn([{ ...area, states: '.s' }], '.')).toBe(1)
  })
})

describe('availabilityIn', () => {
  const section = hallSection({ sectionId: 'stalls', rows: [6], at: [0, 0], zone: 'A' })
  const changes = [
    {},
    {},
    { kind: 'wheelchair' },
    { kind: 'companion' },
    { zone: 'B' },
    { zone: 'B', kind: 'wheelchair' },
  ]
  for (const seat of section.rows.flatMap(row => row.seats)) Object.assign(seat, changes[seat.slot])
  const floor = {
    kind: 'general-admission' as const,
    eventId: 'gala',
    areaId: 'floor',
    name: 'Floor',
    capacity: 5,
  }
  const areas = [hallArea(section, '.s.b..'), { area: floor, states: '.s.hb', holders: {} }]
  const inventory = { areas, plan: planOfInventory({ areas, stages: [] }) }
  const selling = (...zones: string[]) => availabilityIn(inventory, [{ sells: { by: 'zones', zones } }])

  it('counts access seats beside the available seats, in one zone or in all', () => {
    expect(selling('A')).toEqual({ capacity: 4, left: 1, access: 1, unpriced: 4 })
    expect(selling('A', 'B')).toEqual({ capacity: 6, left: 2, access: 2, unpriced: 2 })
  })

  it('counts the available places in a standing area', () => {
    const counted = availabilityIn(inventory, [{ sells: { by: 'area', areaId: 'floor' } }])
    expect(counted).toEqual({ capacity: 5, left: 2, access: 0, unpriced: 4 })
  })
})
