import { expect, it } from 'vitest'
import { type KioskBasketLine, repriced, toggled, withBest, withMore, without } from './requests'

const stalls = { eventId: 'play', type: 'stalls', sells: { by: 'zones' as const, zones: ['A'] } }
const floor = { eventId: 'club', type: 'floor', sells: { by: 'area' as const, areaId: 'floor' } }
const adult = { priceType: 'adult', name: 'Adult', priceMinor: 20_00 }
const child = { ...adult, priceType: 'child' }

const seat = (slot: number, more: Partial<KioskBasketLine> = {}): KioskBasketLine => ({
  eventId: 'play',
  areaId: 'hall',
  slot,
  placeLabel: `Row A, seat ${slot}`,
  ticketType: 'stalls',
  priceType: 'adult',
  ...more,
})
const standing = (slot: number) => seat(slot, { eventId: 'club', ticketType: 'floor', placeLabel: 'Floor' })

it('replaces the event’s seats with the best available, and keeps tickets for other events', () => {
  expect(withBest([standing(1), seat(7), standing(2)], stalls, adult, 2)).toEqual([
    { pick: 'any', eventId: 'club', ticketType: 'floor', priceType: 'adult', count: 2 },
    { pick: 'best', eventId: 'play', ticketType: 'stalls', count: 2, priceTypes: ['adult', 'adult'] },
  ])
})

it('seats a child next to the others, but never moves a manually selected seat', () => {
  expect(withMore([seat(1)], stalls, child, false)).toMatchObject([{ priceTypes: ['adult', 'child'] }])
  expect(withMore([seat(1)], stalls, child, true)).toMatchObject([{ slot: 1 }, { priceTypes: ['child'] }])
})

it('adds and removes tickets together when a price requires it', () => {
  expect(withMore([], floor, { ...adult, party: 4 }, false)).toMatchObject([{ count: 4 }])
  expect(withMore([standing(1)], floor, { ...adult, fromCount: 1 }, false)).toMatchObject([{}, { count: 1 }])
  expect(withMore([], floor, { ...adult, fromCount: 6 }, false)).toMatchObject([{ count: 6 }])
  const pairs = [1, 2, 3, 4].map(slot => seat(slot, { party: 2 }))
  expect(without(pairs, seat(2))).toMatchObject([{ slot: 3 }, { slot: 4 }])
  const group = [1, 2, 3].map(slot => seat(slot, { fromCount: 2 }))
  expect([without(group, seat(3)).length, without(group.slice(1), seat(3)).length]).toEqual([2, 0])
})

it('adds, removes and reprices one seat without affecting the others', () => {
  expect(toggled([seat(1)], seat(2))).toMatchObject([{ slot: 1 }, { slot: 2 }])
  expect(toggled([seat(1), seat(2)], seat(1))).toMatchObject([{ slot: 2 }])
  expect(without([seat(2)], seat(1))).toMatchObject([{ slot: 2 }])
  expect(repriced([seat(1), seat(2)], seat(2), 'child')).toMatchObject([
    { priceType: 'adult' },
    { priceType: 'child' },
  ])
})
