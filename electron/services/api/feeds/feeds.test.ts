import { expect, it } from 'vitest'
import type { OfferedEvent } from '#shared/contract/api/programme'
import { calendarOf } from './calendar'
import { salesCsv } from './sales'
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
  ticketTypes: [{ ticketType: 'hall', name: 'Hall', isOnSale: true, prices }],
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

it('keeps a formula text in the sales, and gives each currency its decimals', () => {
  const rows = [['=SUM(A1), "x"', 2, 1_250, 0, 0, -1_250]]
  const page = (currency: string) => ({
    revision: 1,
    at: start,
    currency,
    currencies: [],
    reports: [{ name: 'by-event-type' as const, rows }],
  })
  expect(
    salesCsv('by-event-type', [page('EUR'), page('JPY')])
      .split('\r\n')
      .slice(1),
  ).toEqual([
    `"'=SUM(A1), ""x""",2,12.50,0.00,0.00,-12.50,EUR`,
    `"'=SUM(A1), ""x""",2,1250,0,0,-1250,JPY`,
    '',
  ])
})
