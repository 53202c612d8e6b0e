import { expect, it } from 'vitest'
import { scannedPaper } from '#shared/moves/moved-tickets'
import { anOrder } from '../testing/order'
import { leavesPartyCode, scannedIn, scannedKey } from './scanned-in'
import { ticketKey } from './ticket-key'
import { timelineOf } from './timeline'

const sold = anOrder()
const [line] = sold.lines
if (!line) throw new Error('The order has no ticket')
const place = { eventId: line.eventId, areaId: line.areaId, slot: line.slot, priceMinor: 20_00 }
const cancelledAt = '2099-01-01T10:00:00.000Z'
const tickets = [
  { ...place, code: '71', isCancelled: true, cancelled: { at: cancelledAt, wasPaid: true } },
  { ...place, code: '72' },
]
const order = { ...sold, elsewhere: { tickets } }

it('treats a cancelled barcode as invalid, even if a valid ticket has the same place', () => {
  const papers = ['71', '72']
    .map(code => scannedIn(order, code))
    .map(scan => scan && scannedPaper(order, scan).is)
  expect(papers).toEqual(['given-up', 'valid'])
})

it('keeps tickets cancelled by a later import in the history', () => {
  expect(timelineOf({ order, people: {}, said: {} })).toMatchObject([
    { what: 'cancelled-by-file', at: cancelledAt, tickets: 1, listed: { worthMinor: 20_00 } },
    { what: 'sold', tickets: sold.lines.length + 1, listed: { worthMinor: sold.totalMinor + 20_00 } },
  ])
})

it('highlights a party’s ticket that has not been admitted, but never one that the venue has printed', () => {
  const [, second = line] = sold.lines
  const first = { ...place, code: '73', isCodeShared: true }
  const party = { ...sold, elsewhere: { tickets: [first, { ...place, slot: second.slot, partyCode: '73' }] } }
  const used = [{ placeLabel: '', at: cancelledAt, place }]
  expect([[], used].map(entries => scannedKey({ order: party, used: entries }, '73'))).toEqual(
    sold.lines.map(ticketKey),
  )
  const reprinted = { ...party, lines: [line, { ...second, issue: 2 }] }
  const exchanged = { ...party, lines: [line, { ...second, slot: 99 }] }
  for (const order of [reprinted, exchanged]) expect(scannedKey({ order, used }, '73')).toBe(ticketKey(line))
})

it('detects that a party’s barcode still admits the others after one ticket is reprinted', () => {
  const [, second = line] = sold.lines
  const tickets = [
    { ...place, code: '73', isCodeShared: true },
    { ...place, slot: second.slot, partyCode: '73' },
  ]
  const party = { ...sold, elsewhere: { tickets } }
  expect([[line], [line, second]].map(chosen => leavesPartyCode(party, chosen))).toEqual([true, false])
})
