import type { Collection } from '#shared/pick-ups/pick-up'

const deed = { at: '2026-03-12T08:40:00.000Z', byName: 'Ines Calder' }
const people: (Pick<Collection, 'name' | 'state'> & Partial<Collection>)[] = [
  { name: 'Maeve Ahern', state: 'reserved', dueMinor: 76_00, reservedUntil: deed.at, called: deed },
  { name: 'Tom Brandt', state: 'printed', note: '18:45, Taxi', goods: [{ count: 1 }] },
  { name: 'Elif Çelik', state: 'unprinted', otherTickets: 2 },
  { name: 'Ruth Dunne', state: 'collected', collected: deed },
  { name: 'Nora Keane', state: 'outdated' },
  {
    name: 'Sam O’Connor',
    state: 'reserved',
    dueMinor: 58_00,
    reservedUntil: '2026-03-12T19:00:00.000Z',
    wish: { eventId: 'salt', username: 'sam' },
  },
]
const rows = people.map(
  (person, n): Collection => ({
    orderId: `order-${n}`,
    number: `T01-00012${n}`,
    phone: `020 7946 001${n}`,
    places: [1, 2].map(seat => ({ areaName: 'Stalls', placeLabel: `Row F, seat ${2 * n + seat}` })),
    otherTickets: 0,
    currency: 'EUR',
    dueMinor: 0,
    ...person,
  }),
)

/** The gallery's canned responses. */
export const pickUpAnswers = { 'pickUps.list': { rows, isPrinting: false }, 'pickUps.ofOrder': {} }
