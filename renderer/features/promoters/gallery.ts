import type { EventInDetail, OwnEvent } from '#shared/promoters/contract'
import type { GalleryState } from '../../gallery/state'

const presenter = 'Nordlicht'
const user = { username: 'olga', name: 'Olga Berg', role: 'customer', presenter }
const asPromoter = { 'session.resume': { token: 'gallery', user }, 'session.standing': { is: 'open', user } }

const event: OwnEvent = {
  eventId: 'gala',
  name: 'Night Freight',
  start: '2026-03-20T19:30:00Z',
  status: 'on-sale',
  currency: 'EUR',
  capacity: 300,
  left: 104,
  access: 0,
  total: { tickets: 184, comps: 4, keptMinor: 2_880_00 },
  onDay: { tickets: 12, comps: 0, keptMinor: 192_00 },
  dayBefore: { tickets: 31, comps: 2, keptMinor: 464_00 },
}
const ticket = { ticketType: 'parkett', ticketName: 'Parkett' }
const buyer = { name: presenter, street: 'Kai 1', postalCode: '24103', city: 'Kiel', country: 'DE' }
const detail: EventInDetail = {
  event,
  prices: [{ ticket: 'Parkett', price: 'Normal', tickets: 184, gross: 2_880_00, net: 2_691_59 }],
  pace: [40, 96, 141, 172, 184].map((sold, n) => ({ days: 12 - n, sold })),
  settlements: [],
  quota: [
    {
      ...ticket,
      areaId: 'parkett',
      areaName: 'Parkett',
      places: Array.from({ length: 10 }, (_, slot) => ({ slot, placeLabel: 'Parkett' })),
      prices: [{ priceType: 'adult', name: 'Normal', priceMinor: 16_00 }],
    },
  ],
  orders: [
    {
      number: 'T02-000001',
      status: 'reserved',
      invoice: { number: 'T02-I000001', dueAt: event.start, buyer },
      places: ['Parkett', 'Parkett'],
      totalMinor: 32_00,
    },
  ],
}

export const states: Record<string, GalleryState> = {
  'organisers/full': {
    path: '/manage/organisers',
    answers: {
      'promoters.list': {
        organisers: [{ ...user, email: 'olga@nordlicht.example', hasPassword: true }],
        presenters: [presenter],
      },
      'promoters.quotas': [
        {
          eventId: event.eventId,
          eventName: event.name,
          start: event.start,
          ...ticket,
          places: 10,
          free: 104,
        },
      ],
    },
    shows: () => event.name,
  },
  'own-events/full': {
    path: '/organiser',
    answers: { ...asPromoter, 'ownEvents.list': [event] },
    shows: () => event.name,
  },
  'own-event/full': {
    path: '/organiser/gala',
    answers: { ...asPromoter, 'ownEvents.read': detail },
    shows: ({ promoterText }) => promoterText.quota.terms,
  },
}
