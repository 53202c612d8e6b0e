import { describe, expect, it } from 'vitest'
import type { Inventory, InventoryArea, InventoryChange } from '#shared/events/contract'
import type { TicketType } from '#shared/events/event'
import { changesTogether, withInventoryChange } from './inventory-change'

const ticketType = (type: string, rank: number, priceMinor: number): TicketType => ({
  eventId: 'e1',
  type,
  name: type,
  rank,
  sells: { by: 'area', areaId: 'floor' },
  prices: [{ priceType: 'adult', name: 'Adult', priceMinor }],
  limits: {},
  state: 'on-sale',
})

const area = (areaId: string, states: string, holders: Record<string, string> = {}): InventoryArea => ({
  area: { kind: 'general-admission', eventId: 'e1', areaId, name: areaId, capacity: states.length },
  states,
  holders,
})

const inventory: Inventory = {
  event: {
    eventId: 'e1',
    name: 'Winter Suites',
    slug: 'winter-suites',
    description: '',
    location: 'Great Hall',
    type: 'Concert',
    start: '2026-11-20T19:30:00.000Z',
    venueId: 'v1',
    status: 'on-sale',
    currency: 'EUR',
  },
  stages: [],
  ticketTypes: [ticketType('pink', 1, 2_800), ticketType('green', 3, 4_400)],
  areas: [area('floor', '..h.', { 2: 'T02' }), area('gallery', '....')],
}

describe('an inventory after a change', () => {
  it('records why a place is blocked, and clears the reason when it is released', () => {
    const why = { kind: 'press' as const, reason: 'Reviewers' }
    const blocked = withInventoryChange(inventory, { slots: { floor: [[1, 'b', why]] } })
    expect(blocked.areas[0]).toMatchObject({ states: '.bh.', blocks: { 1: why } })
    const free = withInventoryChange(blocked, { slots: { floor: [[1, '.']] } })
    expect(free.areas[0]).toMatchObject({ states: '..h.', blocks: {} })
  })

  it('shows who holds a place, and clears the holder when it is sold or released', () => {
    const after = withInventoryChange(inventory, {
      slots: {
        floor: [
          [0, 'h', 'T03'],
          [2, 's'],
        ],
      },
    })
    expect(after.areas[0]).toMatchObject({ states: 'h.s.', holders: { 0: 'T03' } })
    expect(after.areas[0]?.holders).not.toHaveProperty('2')
    expect(inventory.areas[0]?.holders).toEqual({ 2: 'T02' })
  })

  it('reuses the objects that did not change', () => {
    const after = withInventoryChange(inventory, { slots: { floor: [[0, 'h', 'T03']] } })
    expect(after.areas[1]).toBe(inventory.areas[1])
    expect(after.ticketTypes).toBe(inventory.ticketTypes)
    expect(after.event).toBe(inventory.event)
  })

  it('replaces an edited ticket type in place, and inserts a new one by rank', () => {
    const after = withInventoryChange(inventory, {
      ticketTypes: [ticketType('blue', 2, 3_600), ticketType('pink', 1, 3_000)],
    })
    expect(after.ticketTypes.map(({ type, prices }) => [type, prices[0]?.priceMinor])).toEqual([
      ['pink', 3_000],
      ['blue', 3_600],
      ['green', 4_400],
    ])
  })

  it('picks up an edited event', () => {
    const after = withInventoryChange(inventory, { event: { ...inventory.event, status: 'cancelled' } })
    expect(after.event.status).toBe('cancelled')
  })
})

describe('merged inventory changes', () => {
  it('give the same inventory as applying them one by one', () => {
    const changes: InventoryChange[] = [
      { slots: { floor: [[0, 'h', 'T03']], gallery: [[1, 'b']] } },
      { ticketTypes: [ticketType('pink', 1, 3_000)] },
      {
        slots: {
          floor: [
            [0, 's'],
            [3, 'h', 'T02'],
          ],
        },
        ticketTypes: [ticketType('pink', 1, 3_100)],
      },
    ]
    expect(withInventoryChange(inventory, changesTogether(changes))).toEqual(
      changes.reduce(withInventoryChange, inventory),
    )
  })
})
