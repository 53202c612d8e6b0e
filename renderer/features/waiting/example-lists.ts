import type { WaitingList, WaitingListRow } from '#shared/waiting/contract'

const until = '2026-03-18T19:00:00.000Z'
const entry = (name: string, more: Partial<WaitingListRow>): WaitingListRow => ({
  username: name,
  name,
  phone: '020 912 4417',
  count: 2,
  isHere: false,
  standing: 'waiting',
  ...more,
})
const places = [11, 12].map(seat => ({ areaName: 'Stalls', placeLabel: `Row F, seat ${seat}` }))
const offered = { orderId: 'order', offer: { until, places, totalMinor: 76_00 } }

export const exampleList: WaitingList = {
  doorsAt: until,
  offerMinutes: 120,
  ticketTypes: [{ type: 'stalls', name: 'Stalls', isSeated: true }],
  wishes: [
    entry('Maeve Brennan', { standing: 'lapsed', orderId: 'order', lapse: { at: until, why: 'coming' } }),
    entry('Tomás Whelan', {
      standing: 'to-call',
      ...offered,
      offer: { ...offered.offer, takenFrom: ['Ruth Tansey'] },
    }),
    entry('Ines Duarte', { standing: 'mailed', phone: undefined, email: 'ines@example.org', ...offered }),
    entry('Piotr Nowak', { count: 4, ticketType: 'stalls', maySitApart: true }),
    entry('Oona Hartigan', { hasWheelchair: true, isHere: true }),
  ],
}

export const exampleFigures = (eventId: string) => ({
  lists: [{ eventId, waiting: 2, places: 6, offered: 1, toCall: 0 }],
})
