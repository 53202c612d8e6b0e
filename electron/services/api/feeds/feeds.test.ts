import { expect, it } from 'vitest'
import type { OfferedEvent } from '#shared/api/http/programme'
import { calendarOf } from './calendar'
import { periodsOf, salesLines } from './sales'
import { structuredDataOf } from './structured-data'

const name = '=1+1; "Ночь", 夜 ليلة \\ </script>\r\nEND:VEVENT 🎭'.repeat(3)
const start = '2030-05-01T19:30:00.000Z'
const house = { venueId: 'house', name: 'The House', city: 'Lisbon' }
const prices = [{ priceType: 'adult', name: 'Adult', priceMinor: 12_50 }]
const event: OfferedEvent = {
  eventId: 'night',
  name,
  type: 'Concert',
  location: 'Hall',
  description: '',
  start,
  timeZone: 'UTC',
  status: 'on-sale',
  isOnSale: true,
  currency: 'EUR',
  left: 3,
  feeMinor: 1_00,
  ticketTypes: [{ ticketType: 'hall', name: 'Hall', isOnSale: true, isSoldOut: false, prices }],
}

it('keeps a name one value of the calendar, in lines of at most 75 bytes', () => {
  const calendar = calendarOf([event], house, start)
  expect(Math.max(...calendar.split('\r\n').map(line => Buffer.byteLength(line)))).toBeLessThanOrEqual(75)
  const lines = calendar.replaceAll('\r\n ', '').split('\r\n')
  expect(lines).toContain('DTSTART:20300501T193000Z')
  expect(lines).toContain(
    `SUMMARY:${String.raw`=1+1\; "Ночь"\, 夜 ليلة \\ </script>\nEND:VEVENT 🎭`.repeat(3)}`,
  )
})

it('gives structured data that can stand in a script element, with the fee in each price', () => {
  const text = structuredDataOf([event], house)
  expect(text).not.toContain('<')
  expect(JSON.parse(text)['@graph']).toMatchObject([
    { name, offers: [{ price: '13.50', priceCurrency: 'EUR' }] },
  ])
})

it('calls an offer sold out when its ticket type is, although the event has places left', () => {
  const ticketTypes = event.ticketTypes.flatMap(type => [type, { ...type, isSoldOut: true }])
  expect(JSON.parse(structuredDataOf([{ ...event, ticketTypes }], house))['@graph'][0].offers).toMatchObject([
    { availability: 'https://schema.org/InStock' },
    { availability: 'https://schema.org/SoldOut' },
  ])
})

it.each([
  ['EUR', '.', `"'=SUM(A1.A2), ""x""",2,12.50,0.00,0.00,-12.50,EUR`],
  ['JPY', '.', `"'=SUM(A1.A2), ""x""",2,1250,0,0,-1250,JPY`],
  ['EUR', ',', `"'=SUM(A1.A2), ""x""";2;12,50;0,00;0,00;-12,50;EUR`],
])(
  'keeps a formula text in the sales, and gives %s its decimals after “%s”',
  (currency, decimalMark, line) => {
    const rows = [['=SUM(A1.A2), "x"', 2, 1_250, 0, 0, -1_250]]
    expect(salesLines('by-event-type', { currency, rows }, { decimalMark })).toBe(`${line}\r\n`)
  },
)

it('reads many orders in periods that leave out no day, and have none twice', () => {
  const days = [
    ['2030-02-26', 6_000],
    ['2030-03-01', 10],
    ['2030-03-02', -5_000],
    ['2030-03-03', 9_000],
  ]
  expect(periodsOf({ from: '2030-01-01', until: '2030-12-31' }, days)).toEqual([
    { from: '2030-01-01', until: '2030-02-28' },
    { from: '2030-03-01', until: '2030-03-02' },
    { from: '2030-03-03', until: '2030-12-31' },
  ])
})
