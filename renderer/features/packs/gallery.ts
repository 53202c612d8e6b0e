import type { GalleryState } from '../../gallery/state'
import { packAnswers } from './examples'

const path = '/tonight/:seated/pack'
const usual = packAnswers['packs.state']
const windows = usual.tills.map((till, n) => ({
  ...till,
  free: 64 - n,
  firstBlank: n * 100 + 101,
  lastBlank: n * 100 + 120,
}))
const saved = { at: '2026-03-12T08:58:00.000Z', edition: 1, path: '/srv/till/packs/the-salt-road.html' }
const manualTickets = ['seated', 'clash', 'back'].map((state, n) => ({
  blank: 101 + n,
  orderId: `order-${n}`,
  number: `T01-00014${n}`,
  areaName: 'Stalls',
  placeLabel: `Row K, seat ${n + 1}`,
  totalMinor: 38_00,
  method: n === 1 ? 'card' : 'cash',
  state,
  ...(state === 'clash' && { takenBy: { orderId: 'other', number: 'T02-000087' } }),
}))

const offers = Object.entries({ Adult: 38_00, Student: 19_00 }).map(([priceName, totalMinor]) => ({
  choice: { areaId: 'floor', ticketType: 'floor', priceType: priceName.toLowerCase() },
  areaName: 'Floor',
  ticketName: 'Floor',
  priceName,
  totalMinor,
}))

export const states: Record<string, GalleryState> = {
  'pack/full': {
    path,
    answers: {
      'packs.state': { ...usual, windows, saved, leftOut: ['T04'] },
      'packs.blanks': { blanks: manualTickets },
    },
    shows: ({ packsText }) => packsText.blanks.states.clash,
  },
  'pack/on-tonight': {
    path: '/tonight/:seated',
    answers: {
      'packs.state': { ...usual, windows, saved, leftOut: ['T04'] },
      'packs.blanks': { blanks: manualTickets },
    },
    shows: ({ packsText }) => packsText.leftOut(['T04']),
  },
  'pack/empty': { path: '/manage/blanks/:seated', shows: ({ packsText }) => packsText.blanks.none },
  'pack/cancelled': {
    path,
    change({ answers }) {
      for (const event of answers['events.feed'].value.events) event.status = 'cancelled'
    },
    answers: { 'packs.offers': { offers } },
    shows: ({ packsText }) => packsText.cancelled,
  },
  'pack/system-down': {
    path,
    change: ({ answers }) => Object.assign(answers['system.status'].value, { phase: 'no-quorum' }),
    answers: {
      'standstill.packs': { packs: [{ eventId: 'salt', title: 'The Salt Road, 12.03.2026 19:30' }] },
    },
    shows: () => '12.03.2026 19:30',
  },
}
