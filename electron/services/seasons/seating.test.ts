import { expect, it } from 'vitest'
import type { NightSeat, SeasonNight } from './nights'
import { seatsOn } from './seating'

/** Rows A and B are the expensive zone, and rows C and D are the cheap zone. */
const rows = [...'ABCD'].map((label, y) => {
  const row: NightSeat[] = []
  for (const x of [1, 2, 3, 4]) {
    const place = { name: `${label}${x}`, areaId: 'hall', areaName: 'Hall', placeLabel: `${label} ${x}` }
    row.push({ ...place, slot: 4 * y + x, x, y, kind: 'seat', zoneId: y < 2 ? 'dear' : 'cheap', row })
  }
  return row
})
const seat = (name: string) => rows.flat().find(candidate => candidate.name === name)

function seatsFor(usual: string, taken: string): string {
  const night = {
    event: { name: 'Gala', start: '2027-03-01T19:00:00.000Z' },
    seat,
    seats: () => rows.flat(),
    isFree: ({ name }: NightSeat) => !taken.includes(name),
    typeOf: ({ zoneId }: NightSeat) => ({ name: zoneId }),
  } as SeasonNight
  const party = usual.split(' ').flatMap(name => seat(name) ?? [])
  return seatsOn(night, party, ({ zoneId }) => zoneId)
    .map(({ name }) => name)
    .join(' ')
}

it('replaces each of a subscriber’s seats within its zone, and moves seats in the same row together', () => {
  expect(seatsFor('A1 C1', 'C1 C2')).toBe('A1 D1')
  expect(seatsFor('A1 C1 C2', 'C2 C3')).toBe('A1 D1 D2')
})
