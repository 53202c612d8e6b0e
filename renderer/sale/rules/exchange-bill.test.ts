import { describe, expect, it } from 'vitest'
import type { Order, TicketLine } from '#shared/orders/order'
import { billOf } from './bill'
import { exchangeBill, stillWanted } from './exchange-bill'

const line = (slot: number, priceMinor: number, priceType = 'adult'): TicketLine => ({
  eventId: 'recital',
  areaId: 'hall',
  slot,
  areaName: 'Hall',
  placeLabel: `Row A, seat ${slot + 1}`,
  eventName: 'A Recital',
  eventStart: '2026-11-28T19:00:00Z',
  ticketType: 'hall',
  ticketName: 'Hall',
  priceType,
  priceName: 'Adult',
  priceMinor,
})

const order = (lines: TicketLine[], more: Partial<Order> = {}): Order => ({
  orderId: 'o',
  number: 'T01-000001',
  status: 'sold',
  terminalId: 'T01',
  seller: 's',
  sellerName: 'S',
  currency: 'EUR',
  startedAt: '2026-11-21T18:00:00Z',
  lines,
  discounts: [],
  fees: [],
  taxes: [],
  totalMinor: lines.reduce((sum, { priceMinor }) => sum + priceMinor, 0),
  payments: [],
  refunds: [],
  operations: [],
  ...more,
})

const taking = (...lines: TicketLine[]) => billOf({ lines, currency: 'EUR' }, [])

describe('the cost of an exchange', () => {
  const [front, back] = [line(0, 40_00), line(1, 40_00)]

  it('is the price difference, positive or negative', () => {
    const sold = order([front, back])
    expect(exchangeBill(taking(line(5, 52_00)), sold, [front]).totalMinor).toBe(12_00)
    expect(exchangeBill(taking(line(5, 25_00)), sold, [front]).totalMinor).toBe(-15_00)
    expect(exchangeBill(taking(line(5, 40_00)), sold, [front]).totalMinor).toBe(0)
  })

  it('is zero until new tickets are chosen', () => {
    const bill = exchangeBill(taking(), order([front]), [front])
    expect(bill).toMatchObject({ totalMinor: 0, currency: 'EUR', exchange: { givenMinor: 40_00 } })
  })

  it('charges the order’s fee for an extra ticket, and refunds it for a ticket that is now free', () => {
    const fees = [{ name: 'Counter fee', perTicketMinor: 1_50, amountMinor: 1_50 }]
    const sold = order([front], { fees, totalMinor: 41_50 })
    const more = exchangeBill(taking(line(5, 20_00), line(6, 20_00)), sold, [front])
    expect(more).toMatchObject({ totalMinor: 1_50, exchange: { besidesMinor: 1_50 } })
    expect(exchangeBill(taking(line(5, 0)), sold, [front]).totalMinor).toBe(-41_50)
  })
})

describe('the price type of the next seat', () => {
  const given = [{ priceType: 'adult' }, { priceType: 'child' }, { priceType: 'adult' }]

  it('is that of a returned ticket not yet replaced', () => {
    expect(stillWanted(given, [])).toEqual(['adult', 'child', 'adult'])
    expect(stillWanted(given, [{ priceType: 'adult', count: 1 }])).toEqual(['child', 'adult'])
    expect(stillWanted(given, [{ priceType: 'adult', count: 2 }])).toEqual(['child'])
  })

  it('is unset once every returned ticket is replaced, by any price type', () => {
    expect(stillWanted(given, [{ priceType: 'senior', count: 3 }])).toEqual([])
    expect(stillWanted(given, [{ priceType: 'senior', count: 1 }])).toEqual(['child', 'adult'])
  })
})
