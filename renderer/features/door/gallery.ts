import type { DoorException, DoorState } from '#shared/door/contract'
import type { GalleryState } from '../../gallery/state'
import { withStatus } from '../../gallery/troubles'
import { doorAnswers } from './example-answers'

const entries = doorAnswers['entries.of']
const seat = { areaName: 'Parterre', placeLabel: 'Row F, seat 12', door: '2', priceName: 'Adult' }
const used = { at: '2026-11-20T19:02:00.000Z', door: '2', till: 'Foyer' }
const guest = { orderId: 'order', number: 'T01-000123', name: 'Ada Lovelace' }
const carmen = { eventId: 'carmen', name: 'Carmen', start: '2026-11-20T19:30:00.000Z' }
const open: DoorState = {
  choice: { eventId: 'carmen', door: '2', admitsSales: false },
  performances: [{ ...carmen, doors: ['1', '2'] }],
  timeZone: 'UTC',
  isAlone: false,
  listAt: used.at,
  waiting: 0,
  scansOut: true,
  tally: entries.tally,
  heads: entries.heads,
  phoneAddresses: ['http://192.168.1.20:8481/#k7dq3xw9hc4p'],
}
const party = [12, 13, 14].map(n => ({
  ...seat,
  ticketId: `${n}`,
  placeLabel: `Row F, seat ${n}`,
  ...(n === 12 ? { used } : { seatKind: n === 13 ? 'companion' : 'wheelchair' }),
}))
const late = { ...guest, seat, at: '2026-11-20T19:11:00.000Z', till: 'Foyer' }
const exceptions: DoorException[] = [
  { ...late, scanId: 'a', why: 'already-in', before: used, door: '1', isOverruled: false },
  { ...late, scanId: 'b', why: 'refunded', isOverruled: true, by: 'mara' },
  {
    ...late,
    scanId: 'c',
    why: 'exchanged-since',
    isOverruled: false,
    approval: { approvedBy: 'Ines Okafor' },
  },
]

export const states: Record<string, GalleryState> = {
  'door/alone': {
    path: '/door',
    role: 'nobody',
    answers: {
      'door.state': { ...open, isAlone: true, waiting: 31 },
      'door.scan': { verdicts: [{ ...guest, result: 'already-in', seat, used }] },
    },
    scans: 'ABCDEFGHIJKL',
    shows: ({ doorText }) => doorText.anyway,
  },
  'door/second-cluster': {
    path: '/door',
    role: 'nobody',
    answers: { 'door.state': open },
    ...withStatus({
      secondCluster: {
        tills: [{ terminalId: 'T01', host: 'office-pc', address: '192.168.1.20' }],
        isSelling: true,
        isStopped: false,
      },
    }),
    shows: ({ secondClusterText }) => secondClusterText.advice.bothSell,
  },
  'door/in': {
    path: '/door',
    answers: { 'door.state': open, 'door.scan': { verdicts: [{ ...guest, result: 'admitted', seat }] } },
    scans: 'ABCDEFGHIJKL',
    shows: ({ doorText }) => doorText.last.takeBack,
  },
  'door/party': {
    path: '/door',
    answers: {
      'door.state': open,
      'door.scan': {
        verdicts: [{ ...guest, result: 'admitted', seat, companions: ['stalls.1', 'stalls.2'] }],
      },
      'door.find': { parties: [{ ...guest, eventId: 'carmen', isPaid: true, tickets: party }], more: false },
    },
    scans: 'ABCDEFGHIJKL',
    shows: ({ doorText }) => doorText.companions(2),
  },
  'door/postponed': {
    path: '/door',
    answers: {
      'door.state': { ...open, postponed: carmen, scansOut: false },
      'door.scan': {
        verdicts: [{ ...guest, result: 'postponed', seat, performance: carmen, isFinal: true }],
      },
    },
    scans: 'ABCDEFGHIJKL',
    shows: ({ doorText }) => doorText.advice.postponed,
  },
  'door/setup': {
    path: '/door?setup',
    answers: { 'door.state': open },
    shows: ({ doorText }) => doorText.phones.off,
  },
  'door/entries': {
    path: '/tonight/:seated/door',
    answers: { 'entries.of': { ...entries, tally: { ...entries.tally, returned: 1 }, exceptions } },
    shows: ({ doorText }) => doorText.rules.reentry,
  },
  'door/no-shows': {
    path: '/tonight/:seated/door',
    answers: {
      'entries.noShows': { parties: [{ ...guest, phone: '087 555 0112', seats: [seat], tickets: 2 }] },
    },
    keys: ['Alt+n'],
    shows: () => guest.name,
  },
}
